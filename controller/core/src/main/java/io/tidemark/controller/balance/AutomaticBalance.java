package io.tidemark.controller.balance;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.OwnedCounter;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.decision.CordonedBrokers;
import io.tidemark.controller.pull.BalanceExchange;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of a {@link BalanceJob} while this node is the active controller and the balance is switched on, or has
 * moves to finish or factors to raise. Confined to the controller's shard, except for the steps.
 */
public final class AutomaticBalance implements ControllerActivationListener, BalanceExchange, MetricSource {
    /** The pause after a step that failed, in milliseconds. */
    private static final long PAUSE_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(AutomaticBalance.class);

    private final Shard shard;
    private final Clock clock;
    private final NodeConfig config;
    private final QuorumController controller;
    private final Executor worker;
    private final OwnedCounter startedMoves = new OwnedCounter();
    private final Map<Integer, BrokerLoad> loads = new HashMap<>();
    private @Nullable BalanceJob job;
    private @Nullable BalanceStep latest;
    private Shard.Timer next = () -> {};

    /** Whether a step is being decided, or its commands are not committed yet. */
    private boolean isStepping;
    private int pendingCommands;

    /** Whether configs or brokers have changed since that step was begun. */
    private boolean isOutdated;

    /** When this controller became active. */
    private long activatedNanos;

    /**
     * Creates the balance of one controller; the caller adds it to the activation listeners, and connects it with the
     * pulls of the brokers.
     *
     * @param worker runs the steps, which may take seconds
     */
    public AutomaticBalance(Shard shard, Clock clock, NodeConfig config, QuorumController controller,
            Executor worker) {
        this.shard = shard;
        this.clock = clock;
        this.config = config;
        this.controller = controller;
        this.worker = worker;
    }

    @Override
    public void onActive(int epoch, ClusterImage image) {
        activatedNanos = clock.monotonicNanos();
        if (hasWork(image, true))
            begin();
    }

    @Override
    public void onInactive(int epoch) {
        end();
        loads.clear();
    }

    /** Called for each change of the committed metadata. */
    public void onCommitted(ClusterDelta delta) {
        boolean hasOtherBrokers = !delta.brokers().isEmpty();
        if ((delta.configs().isEmpty() && !hasOtherBrokers) || !controller.isActive())
            return;
        if (job == null && hasWork(delta.after(), hasOtherBrokers))
            begin();
        else if (job != null)
            scheduleStep(0);
        isOutdated = isStepping;
    }

    private boolean hasWork(ClusterImage image, boolean mayRaise) {
        Observation now = observe(image);
        return now.settings().isEnabled() || (mayRaise && FactorRaise.hasWork(now));
    }

    private Observation observe(ClusterImage image) {
        return new Observation(clock.monotonicNanos(), image, loads, BalanceSettings.of(config, image),
                CordonedBrokers.of(image, config, controller.capacities()).ids());
    }

    private void begin() {
        job = new BalanceJob(activatedNanos);
        scheduleStep(0);
    }

    private void end() {
        job = null;
        latest = null;
        isStepping = false;
        pendingCommands = 0;
        next.cancel();
    }

    @Override
    public void addTo(MetricPage page) {
        page.counter("tidemark_automatic_balance_moves_total",
                "Partitions that this controller began to move, to balance the cluster.")
                .add(startedMoves.get());
    }

    /** Returns how many moves this controller has started. Callable on any thread. */
    public long startedMoves() {
        return startedMoves.get();
    }

    // ---- brokers

    @Override
    public void onReport(int nodeId, LoadReport report) {
        if (controller.committed().brokers().broker(nodeId) == null)
            return;
        loads.put(nodeId, BrokerLoad.after(loads.get(nodeId), report, clock.monotonicNanos()));
        // Switched off, the balance of an earlier active controller still finished its moves.
        if (job == null && report.getCopiesCount() > 0
                && clock.monotonicNanos() - activatedNanos < BalanceJob.ADOPTION_NANOS)
            begin();
    }

    @Override
    public @Nullable BalanceDirective directive(int nodeId) {
        BalanceStep step = latest;
        if (step == null)
            return job == null && loads.remove(nodeId) != null ? BalanceDirective.getDefaultInstance() : null;
        BrokerLoad load = loads.get(nodeId);
        boolean isWanted = step.wantsReplicasSince().isPresent()
                && (load == null || !load.hasReplicasSince(step.wantsReplicasSince().getAsLong()));
        return isWanted ? step.directive().toBuilder().setWantsReplicas(true).build() : step.directive();
    }

    // ---- steps

    private void scheduleStep(long delayMs) {
        next.cancel();
        if (!isStepping)
            next = shard.schedule(delayMs, this::step);
    }

    private void step() {
        BalanceJob stepped = job;
        if (stepped == null)
            return;
        ClusterImage image = controller.committed();
        loads.keySet().removeIf(each -> image.brokers().broker(each) == null);
        Observation now = observe(image);
        isStepping = true;
        isOutdated = false;
        try {
            worker.execute(() -> {
                BalanceStep step = step(stepped, now);
                shard.dispatch(() -> onStep(stepped, step),
                        () -> LOG.debug("The controller has already stopped"));
            });
        } catch (RejectedExecutionException full) {
            isStepping = false;
            scheduleStep(PAUSE_MS);
        }
    }

    /** Runs on a worker. A bug in the balancer does not stop a controller. */
    private static @Nullable BalanceStep step(BalanceJob job, Observation now) {
        try {
            return job.step(now);
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in the automatic balance; restarting it in {} ms", PAUSE_MS, e);
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality") // Another job means another epoch.
    private void onStep(BalanceJob stepped, @Nullable BalanceStep step) {
        if (stepped != job)
            return;
        if (step == null) {
            isStepping = false;
            job = new BalanceJob(clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            scheduleStep(PAUSE_MS);
            return;
        }
        // The brokers get the limits together with the reassignments.
        latest = step;
        pendingCommands = 1;
        startedMoves.add(step.starts().size());
        if (!step.starts().isEmpty())
            submit(stepped, BalanceCommands.start(step.starts()));
        if (!step.cancels().isEmpty())
            submit(stepped, BalanceCommands.cancel(step.cancels()));
        if (!step.elections().isEmpty())
            submit(stepped, BalanceCommands.elect(step.elections()));
        onCommitted(stepped, step);
    }

    private <R> void submit(BalanceJob stepped, ControllerCommand<R> command) {
        pendingCommands++;
        BalanceStep step = latest;
        controller.submit(command, outcome -> {
            if (!(outcome instanceof Outcome.Answered<R>))
                LOG.warn("Automatic balance: a command failed: {}", outcome);
            if (step != null)
                onCommitted(stepped, step);
        });
    }

    /** The next step sees the effects of this one. */
    @SuppressWarnings("ReferenceEquality")
    private void onCommitted(BalanceJob stepped, BalanceStep step) {
        if (stepped != job || --pendingCommands > 0)
            return;
        isStepping = false;
        if (step.isFinished() && !isOutdated)
            end();
        else
            scheduleStep(isOutdated ? 0 : step.nextMs());
    }
}

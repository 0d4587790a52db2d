package io.tidemark.controller.active;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumImage;
import io.tidemark.common.metadata.record.EpochBarrier;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.RequestReceipt;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.CommandQueue.Submitted;
import io.tidemark.controller.active.Role.Active;
import io.tidemark.controller.active.Role.Claiming;
import io.tidemark.controller.active.Role.Standby;
import io.tidemark.controller.active.RunningSweeps.Running;
import io.tidemark.controller.audit.ChangeAudit;
import io.tidemark.controller.audit.ChangeOrigin;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaCapacities;
import io.tidemark.controller.decision.ReportedLogEnds;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.config.LostSchemaIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides commands and steps of sweeps while this node is the active controller; see the package for its states.
 * Decides commands in the order of their submission, one at a time, and takes steps of sweeps in between. Owned by the
 * controller's shard, on which all callbacks run; a callback may run before the method that got it returns.
 */
public final class QuorumController implements QuorumListener {
    /** The active controller from one node's view. */
    public record Leader(int nodeId, int epoch) {}

    private static final Logger LOG = LoggerFactory.getLogger(QuorumController.class);

    private final Shard shard;
    private final Clock clock;
    private final Randomness randomness;
    private final NodeConfig config;
    private final MetadataQuorum quorum;
    private final FaultHandler faults;
    private final ClusterFormation formation;
    private final ControllerLimits controllerLimits;
    private final List<ControllerActivationListener> activationListeners = new ArrayList<>();
    private final ChangeAudit audit;
    private final CommandQueue queue;
    private final RunningSweeps sweeps;
    private final CommittedReceipts receipts = new CommittedReceipts();
    private ClusterImage committed = ClusterImage.EMPTY;
    private ReportedLogEnds logEnds = ReportedLogEnds.NONE;
    private ReplicaCapacities capacities = ReplicaCapacities.NONE;
    private Supplier<Set<Integer>> stalled = Set::of;
    private Role role = new Standby();
    /** The last term in which this node proposed something. */
    private int lastClaimed;
    private int commandsInARow;
    private boolean turnIsDue;

    /**
     * Creates a standby.
     *
     * @param formation the first records of the cluster, written if no controller has formed it yet
     */
    public QuorumController(Shard shard, Clock clock, Randomness randomness, NodeConfig config,
            MetadataQuorum quorum, FaultHandler faults, ClusterFormation formation,
            ControllerLimits controllerLimits) {
        this.shard = shard;
        this.clock = clock;
        this.randomness = randomness;
        this.config = config;
        this.quorum = quorum;
        this.faults = faults;
        this.formation = formation;
        this.controllerLimits = controllerLimits;
        this.audit = new ChangeAudit(config, clock);
        this.queue = new CommandQueue(controllerLimits);
        this.sweeps = new RunningSweeps(controllerLimits.sweeps());
    }

    /** Adds a listener, which is called after those that were added before. */
    public void addActivationListener(ControllerActivationListener listener) {
        shard.requireOwner(this);
        activationListeners.add(listener);
    }

    /** Sets the reports that elections use from now on. */
    public void use(ReportedLogEnds reported) {
        shard.requireOwner(this);
        logEnds = reported;
    }

    /** Sets the capacities that limit new replicas from now on. */
    public void limitBy(ReplicaCapacities reported) {
        shard.requireOwner(this);
        capacities = reported;
    }

    /** Sets the source of the brokers that are to lead no new partitions. */
    public void avoid(Supplier<Set<Integer>> stalledBrokers) {
        shard.requireOwner(this);
        stalled = stalledBrokers;
    }

    public ReplicaCapacities capacities() {
        return capacities;
    }

    /** Returns the image of all committed records that this node has replayed. */
    public ClusterImage committed() {
        shard.requireOwner(this);
        return committed;
    }

    /** Returns the image that the next command is decided on: on the active controller, with all batches in flight. */
    public ClusterImage newest() {
        shard.requireOwner(this);
        SpeculativeState state = role.speculativeState();
        return state == null ? committed : state.image();
    }

    /** Returns the receipt of a request whose records are in the {@link #newest} image. */
    public Optional<RequestReceipt> receipt(long requestId) {
        shard.requireOwner(this);
        return receipts.find(requestId).or(
                () -> Optional.ofNullable(role.speculativeState())
                        .flatMap(state -> state.receipt(requestId)));
    }

    /** Returns whether each request that was carried out at this offset or later has its {@link #receipt}. */
    public boolean hasAllReceiptsFrom(long offset) {
        shard.requireOwner(this);
        return receipts.isCompleteFrom(offset);
    }

    public boolean isActive() {
        shard.requireOwner(this);
        return role instanceof Active;
    }

    /** Returns the active controller; its id is {@link QuorumImage#NO_CONTROLLER} if it is unknown. */
    public Leader leader() {
        shard.requireOwner(this);
        SpeculativeState state = role.speculativeState();
        if (state != null)
            return new Leader(config.nodeId(), state.term());
        int last = committed.quorum().controllerId();
        return new Leader(last == config.nodeId() ? QuorumImage.NO_CONTROLLER : last, committed.epoch());
    }

    /** Returns the outcome of a request to a node that is not the active controller. */
    public static <R> Outcome<R> notActive() {
        return new Outcome.NotDone<>(Errors.NOT_CONTROLLER, "This node is not the active controller.");
    }

    /** Returns the outcome of a change that was under way when this node stopped being the active controller. */
    public static <R> Outcome<R> deposed() {
        return new Outcome.Unknown<>("This node lost leadership before the outcome was known.");
    }

    public Shard shard() {
        return shard;
    }

    public ChangeAudit audit() {
        return audit;
    }

    /** Queues a command of the controller itself. */
    public <R> void submit(ControllerCommand<R> command, Consumer<Outcome<R>> callback) {
        submit(command, ChangeOrigin.CONTROLLER, callback);
    }

    /**
     * Queues a command, which is decided in its turn.
     *
     * @param origin whom the audit trail names for its changes
     * @param callback called once with the outcome
     */
    public <R> void submit(ControllerCommand<R> command, ChangeOrigin origin, Consumer<Outcome<R>> callback) {
        shard.requireOwner(this);
        Submitted<R> submitted = new Submitted<>(command, origin, callback);
        if (role instanceof Standby) {
            callback.accept(notActive());
        } else if (role instanceof Active(SpeculativeState state) && queue.isEmpty()
                && state.hasRoom()) {
            decide(submitted, state);
        } else if (!queue.offer(submitted)) {
            callback.accept(
                    new Outcome.NotDone<>("Too many requests are waiting for the active controller."));
        }
    }

    /**
     * Starts a sweep.
     *
     * @param leaving brokers that are given no leadership and no place in an ISR while it runs; see
     *     {@link DecisionContext#leaving}
     * @param callback called once when the sweep ends, with the image that contains its last records; not called if the
     *     sweep is {@link #cancel cancelled} first. One that was not done may have taken earlier steps.
     */
    public void start(Sweep sweep, Set<Integer> leaving, Consumer<Outcome<ClusterImage>> callback) {
        shard.requireOwner(this);
        if (!(role instanceof Active)) {
            callback.accept(notActive());
        } else if (!sweeps.offer(new Running(sweep, Set.copyOf(leaving), callback))) {
            callback.accept(new Outcome.NotDone<>("Too many sweeps are running."));
        } else {
            scheduleTurn();
        }
    }

    /**
     * Cancels a sweep before its last step.
     *
     * @return false if its last step was taken already
     */
    public boolean cancel(Sweep sweep) {
        shard.requireOwner(this);
        return sweeps.remove(sweep);
    }

    @Override
    public void onLeaderStart(int term) {
        shard.requireOwner(this);
        SpeculativeState leading = role.speculativeState();
        if (leading != null && leading.term() == term)
            return;
        if (leading != null)
            stepDown("term " + term + " began");
        if (term > lastClaimed && term > committed.epoch()) {
            claim(term);
        } else {
            // The first batch of a term can be proposed only once: if it was lost, no later one would be replayed.
            LOG.info("Became leader again in term {} after resigning from it", term);
            quorum.resign(term, "it has resigned from this term before");
        }
    }

    /**
     * Proposes the epoch barrier. Nothing is decided before it is committed, since only then all earlier decisions are
     * known.
     */
    private void claim(int term) {
        lastClaimed = term;
        SpeculativeState state = new SpeculativeState(term, committed, controllerLimits, quorum);
        role = new Claiming(state);
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder().setEpochBarrier(EpochBarrier.newBuilder().setEpoch(term)
                .setControllerId(config.nodeId()).setAtMs(clock.wallMs())).build());
        if (committed.clusterId().isEmpty())
            records.addAll(formation.records());
        Refusal refusal = state.propose(records, null, false);
        if (refusal != null)
            throw faults.handleFault("The barrier of epoch " + term + " was refused: " + refusal.why(), null);
    }

    @Override
    public void onLeaderStop() {
        shard.requireOwner(this);
        stepDown("it is no longer the leader");
    }

    @Override
    public void onProposalFailed(int term, String reason) {
        shard.requireOwner(this);
        SpeculativeState leading = role.speculativeState();
        if (leading != null && leading.term() == term)
            resign(term, "a proposal failed: " + reason);
    }

    @Override
    public void onSnapshot(ClusterImage image) {
        shard.requireOwner(this);
        if (role.speculativeState() != null)
            throw faults.handleFault("A snapshot replaced the leader's image: " + image, null);
        committed = image;
        receipts.onMissedBefore(image.endOffset());
    }

    @Override
    public void onCommitted(List<Committed> entries) {
        shard.requireOwner(this);
        for (Committed entry : entries) {
            committed = entry.replayed().after();
            if (entry.batch() != null && entry.replayed().followed())
                receipts.onApplied(entry.offset(), entry.batch());
            SpeculativeState leading = role.speculativeState();
            if (leading == null)
                continue;
            if (entry.batch() == null)
                leading.rebase(committed);
            else
                settle(leading, entry.batch(), entry.replayed().followed());
        }
        scheduleTurn();
    }

    private void settle(SpeculativeState leading, MetadataBatch batch, boolean followed) {
        int term = leading.term();
        if (batch.getEpoch() > term) {
            stepDown("epoch " + batch.getEpoch() + " began");
        } else if (batch.getEpoch() < term && followed) {
            throw faults.handleFault("Batch " + batch.getSequence() + " of epoch " + batch.getEpoch()
                    + " was committed after epoch " + term + " began", null);
        } else if (batch.getEpoch() == term && !followed) {
            resign(term, "batch " + batch.getSequence() + " was committed without one before it");
        } else if (batch.getEpoch() == term) {
            answer(leading, batch.getSequence());
        }
    }

    private void answer(SpeculativeState leading, long sequence) {
        List<DeferredResponse<?>> waiting;
        try {
            waiting = leading.committed(sequence, committed);
        } catch (IllegalStateException e) {
            throw faults.handleFault("The active controller of epoch " + leading.term() + " was misled", e);
        }
        if (role instanceof Claiming)
            activate(leading);
        waiting.forEach(DeferredResponse::complete);
    }

    private void activate(SpeculativeState state) {
        role = new Active(state);
        LOG.info("Became the active controller in epoch {} at offset {}", state.term(),
                committed.endOffset());
        for (ControllerActivationListener each : activationListeners)
            each.onActive(state.term(), committed);
    }

    private void resign(int term, String why) {
        stepDown(why);
        quorum.resign(term, why);
    }

    /** Drops the uncommitted batches and completes all pending callbacks. */
    private void stepDown(String why) {
        SpeculativeState leading = role.speculativeState();
        if (leading == null)
            return;
        boolean wasActive = role instanceof Active;
        role = new Standby();
        List<DeferredResponse<?>> decided = leading.allDeferred();
        List<Submitted<?>> undecided = queue.removeAll();
        List<Running> unfinished = sweeps.removeAll();
        LOG.info(
                "No longer the active controller of epoch {}, since {}; the outcome of {} batches is unknown",
                leading.term(), why, leading.inFlightBatches());
        if (wasActive)
            activationListeners.forEach(each -> each.onInactive(leading.term()));
        decided.forEach(DeferredResponse::abandon);
        undecided.forEach(each -> each.callback().accept(notActive()));
        unfinished.forEach(each -> each.callback().accept(deposed()));
    }

    /** Schedules the next command or step as a task of its own, so that the shard's other tasks run in between. */
    private void scheduleTurn() {
        if (turnIsDue || !(role instanceof Active(SpeculativeState state))
                || (!commandIsReady(state) && !stepIsReady(state)))
            return;
        turnIsDue = true;
        // An event loop serves its connections and timers only after 64 tasks, and a step is a long one.
        boolean wasStep = commandsInARow == 0 && !sweeps.isEmpty();
        if (wasStep)
            shard.schedule(0, this::turn);
        else
            shard.execute(this::turn);
    }

    private boolean commandIsReady(SpeculativeState state) {
        return !queue.isEmpty() && state.hasRoom();
    }

    private boolean stepIsReady(SpeculativeState state) {
        return !sweeps.isEmpty() && state.hasRoomForStep();
    }

    /**
     * Commands come first, but a bounded number of them in a row, so that load does not keep a dead broker from being
     * fenced.
     */
    private void turn() {
        turnIsDue = false;
        if (!(role instanceof Active(SpeculativeState state)))
            return;
        boolean stepIsReady = stepIsReady(state);
        if (commandIsReady(state)
                && (!stepIsReady || commandsInARow < controllerLimits.commandsBeforeSweepStep())) {
            commandsInARow++;
            decide(queue.remove(), state);
        } else if (stepIsReady) {
            commandsInARow = 0;
            step(sweeps.next(), state);
        }
        scheduleTurn();
    }

    private <R> void decide(Submitted<R> submitted, SpeculativeState state) {
        ControllerCommand<R> command = submitted.command();
        ControllerResult<R> controllerResult;
        ChangeAudit.Audited audited;
        try {
            controllerResult = command.decide(state.image(), context());
            audited = complete(state.image(), controllerResult.records(), submitted.origin());
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in {}; the request was rejected", command, e);
            submitted.callback().accept(new Outcome.NotDone<>(Errors.UNKNOWN_SERVER_ERROR, "" + e));
            return;
        }
        R response = controllerResult.response();
        DeferredResponse<R> deferred = new DeferredResponse<>(submitted.callback(), response,
                command.responseBytes(response), !audited.records().isEmpty());
        Refusal refusal = audited.refusal().isPresent() ? audited.refusal().get()
                : proposeAndAwait(audited.records(), controllerResult.receipt(), deferred, false, state);
        if (refusal != null)
            refuse(command, refusal, submitted.callback());
    }

    /** Adds the records that follow from those of any decision. */
    private ChangeAudit.Audited complete(ClusterImage image, List<MetadataRecord> decided,
            ChangeOrigin origin) {
        return audit.complete(image, LostSchemaIds.afterElections(image, decided, config), origin);
    }

    /**
     * A response that was decided on the speculative image is sent only once all batches in that image are committed.
     */
    private @Nullable Refusal proposeAndAwait(List<MetadataRecord> records, @Nullable RequestReceipt receipt,
            @Nullable DeferredResponse<?> deferred, boolean ofSweep, SpeculativeState state) {
        Refusal refusal = records.isEmpty() ? null : state.propose(records, receipt, ofSweep);
        if (deferred == null || refusal != null)
            return refusal;
        if (state.inFlightBatches() > 0)
            state.defer(deferred);
        else
            deferred.complete();
        return null;
    }

    private static <R> void refuse(Object what, Refusal refusal, Consumer<Outcome<R>> callback) {
        if (refusal.error() == Errors.UNKNOWN_SERVER_ERROR)
            LOG.error("Unexpected error in {}; the request was rejected: {}", what, refusal.why());
        callback.accept(new Outcome.NotDone<>(refusal.error(), refusal.why()));
    }

    private void step(Running running, SpeculativeState state) {
        Sweep sweep = running.sweep();
        List<MetadataRecord> records;
        try {
            records = complete(state.image(), sweep.step(state.image(), context()), ChangeOrigin.CONTROLLER)
                    .records();
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in {}; it was aborted", sweep, e);
            sweeps.remove(sweep);
            running.callback().accept(new Outcome.NotDone<>(Errors.UNKNOWN_SERVER_ERROR, "" + e));
            return;
        }
        DeferredResponse<ClusterImage> end = null;
        if (sweep.isDone()) {
            sweeps.remove(sweep);
            // The image that is committed at the end is passed on, not the one that this step sees.
            end = new DeferredResponse<>(outcome -> running.callback().accept(outcome.map(_ -> committed)),
                    committed, 0, true);
        }
        Refusal refusal = proposeAndAwait(records, null, end, true, state);
        if (refusal != null) {
            sweeps.remove(sweep);
            refuse(sweep, refusal, running.callback());
        }
    }

    /** Returns the inputs that a decision would have now. */
    public DecisionContext context() {
        return new DecisionContext(clock.wallMs(), randomness, config, sweeps.leaving(),
                controllerLimits.stepSize()).with(new BrokerReports(logEnds, capacities, stalled.get()));
    }
}

package io.tidemark.cli.reassign;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.plan.CopyMonitor;
import io.tidemark.common.admin.plan.CopyStatus;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.LayoutBroker;
import io.tidemark.common.admin.plan.LayoutPartition;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Carries out a plan: starts its moves, some at a time, and waits until all have ended. Reassignments that were under
 * way before are waited for too, so that a command that was interrupted can be run again. Ctrl-C ends the command, not
 * the copying.
 */
public final class PlanExecution {
    private static final long POLL_MS = 250;
    private static final String REMOVE_THROTTLE = " --remove-throttle";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** For how long a cluster may fail to answer before the command ends. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** For how long none of the remaining partitions may have a leader before the command ends. */
    private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final ClusterClient client;
    private final MoveOptions options;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Clock clock = SystemClock.INSTANCE;
    private final Reassignments reassignments;
    private final CopyThrottle throttle;
    private final @Nullable CopyPace pace;

    /** The rate that brokers copy at most with, in bytes per second; 0 without a limit. */
    private long rate;
    private final CountDownLatch stop = new CountDownLatch(1);

    /** Moves that are to start, and that the cluster has not confirmed. */
    private final List<PlannedMove> unconfirmed = new ArrayList<>();

    private boolean hasStarted;

    /** When a partition that is being moved last had a leader. */
    private long copyableNanos = clock.monotonicNanos();

    /** Decides how fast replicas are copied while a plan is carried out. */
    public interface CopyPace {
        /** The limit of each broker in bytes per second. */
        long bytesPerSecond();

        /**
         * Takes note of an observation, after which the limit may be another one.
         *
         * @param partitions the partitions of all topics of which some partition is moving
         * @param copiedPerSecond how many bytes are copied in a second now
         */
        void observe(Map<TopicPartition, TopicPartitionInfo> partitions, long copiedPerSecond)
                throws CommandException;
    }

    /** Shows a plan before it is carried out. */
    public interface PlanView {
        void print(PrintWriter out);

        void printJson(JsonLines lines);

        /** What the plan changes, in a few words. */
        String summary();
    }

    /** @param commandLine the command, for its output and for errors in its options */
    public PlanExecution(ClusterClient client, MoveOptions options, CommandLine commandLine) {
        this(client, options, commandLine, null);
    }

    /** @param pace decides how fast to copy, unless the command is detached; null for the limit of the options */
    public PlanExecution(ClusterClient client, MoveOptions options, CommandLine commandLine,
            @Nullable CopyPace pace) {
        options.check(commandLine);
        this.client = client;
        this.options = options;
        this.out = commandLine.getOut();
        this.err = commandLine.getErr();
        this.reassignments = new Reassignments(client);
        this.throttle = new CopyThrottle(client);
        this.pace = options.isDetached() ? null : pace;
    }

    /**
     * Shows a plan and carries it out; with {@code --dry-run} it only shows it.
     *
     * @param observed the layout that the plan was made for
     * @return whether all its partitions got their new replicas, or will with {@code --detach}
     */
    public boolean run(ObservedLayout observed, ReassignmentPlan plan) throws CommandException {
        return run(observed, plan, new PlanReport(observed.layout(), plan));
    }

    /** The same with another description of the plan. */
    public boolean run(ObservedLayout observed, ReassignmentPlan plan, PlanView report)
            throws CommandException {
        requireRunningTargets(observed, plan);
        List<PlannedMove> underWay = underWay(observed, plan);
        if (options.isJson())
            report.printJson(new JsonLines(out));
        else if (!plan.isEmpty())
            report.print(out);
        if (plan.isEmpty() && underWay.isEmpty())
            return finish("Nothing has to move", 0, 0);
        if (options.isDryRun())
            return finish("Nothing is changed (--dry-run): this would move " + report.summary(), 0, 0);
        out.flush();
        new Cordons(client).uncordonTargets(plan.moves(), id -> observed.placements().get(id).getCordoned())
                .forEach(id -> note("Uncordoned broker " + id + ", since the plan moves replicas to it"));
        setThrottle(plan, underWay);
        if (options.isDetached())
            return detach(plan, report);
        return watch(plan, underWay);
    }

    /** Whether the cluster has accepted moves of the plan. */
    boolean hasStarted() {
        return hasStarted;
    }

    /** Names the running brokers that plans leave out, except for some. */
    void noteAvoided(ObservedLayout observed, Set<Integer> except) {
        for (LayoutBroker each : observed.layout().brokers()) {
            if (each.isRunning() && each.isAvoided() && !except.contains(each.id()))
                note("Broker %d is cordoned; 'tidemark brokers uncordon %d' lets plans choose it again"
                        .formatted(each.id(), each.id()));
        }
    }

    public void note(String sentence) {
        err.println(ConsoleText.sanitize(sentence));
        err.flush();
    }

    /** Sets the limit of the option, or removes the one that an interrupted command has left. */
    private void setThrottle(ReassignmentPlan plan, List<PlannedMove> underWay) throws CommandException {
        List<PlannedMove> all = new ArrayList<>(plan.moves());
        all.addAll(underWay);
        Long limit = options.throttle();
        rate = pace != null ? pace.bytesPerSecond() : limit == null ? 0 : limit;
        if (rate == 0)
            throttle.remove(topics(all));
        else
            throttle.set(all, rate);
    }

    private static Set<String> topics(List<PlannedMove> moves) {
        return moves.stream().map(each -> each.partition().topic()).collect(Collectors.toSet());
    }

    private static void requireRunningTargets(ObservedLayout observed, ReassignmentPlan plan)
            throws CommandException {
        for (PlannedMove move : plan.moves()) {
            for (int id : move.adding()) {
                LayoutBroker broker = observed.layout().broker(id);
                if (broker == null || !broker.isRunning())
                    throw new CommandException(
                            "%s would move to broker %d, which is not %s; start it first, or make a plan without it"
                                    .formatted(move.partition(), id,
                                            broker == null ? "registered" : "running"));
            }
        }
    }

    /** The reassignments that the plan leaves as they are. */
    private static List<PlannedMove> underWay(ObservedLayout observed, ReassignmentPlan plan)
            throws CommandException {
        Set<TopicPartition> planned = plan.moves().stream().map(PlannedMove::partition)
                .collect(Collectors.toSet());
        List<PlannedMove> underWay = new ArrayList<>();
        observed.reassignments().forEach((partition, reassignment) -> {
            LayoutPartition current = observed.layout().partition(partition);
            if (current != null && !planned.contains(partition))
                underWay.add(Reassignments.toMove(partition, reassignment, current.bytes()));
        });
        if (observed.reassignments().keySet().stream().anyMatch(planned::contains))
            throw new CommandException(
                    "Some of these partitions are being reassigned already; wait for it with "
                            + "'tidemark reassign watch', or end it with 'tidemark reassign cancel'");
        return underWay;
    }

    private boolean detach(ReassignmentPlan plan, PlanView report) throws CommandException {
        reassignments.start(plan.moves());
        hasStarted = true;
        return finish("Started: " + report.summary() + "; 'tidemark reassign watch" + handOverThrottle()
                + "' shows the progress", plan.moves().size(), 0);
    }

    /**
     * Leaves the removal of the throttle to the cluster, since this command ends before its moves.
     *
     * @return the option with which {@code watch} removes it, if the cluster will not
     */
    private String handOverThrottle() {
        try {
            return rate == 0 || throttle.removeAfterLastMove() ? "" : REMOVE_THROTTLE;
        } catch (CommandException unavailableOrRefused) {
            return REMOVE_THROTTLE;
        }
    }

    private boolean watch(ReassignmentPlan plan, List<PlannedMove> underWay) throws CommandException {
        PlanProgress progress = new PlanProgress(plan.moves(), underWay, options.atOnce(),
                pace == null ? options.atOnce() : options.largeAtOnce());
        List<PlannedMove> moves = progress.moves().unfinished();
        Set<String> all = topics(moves);
        try (GracefulShutdown _ = new GracefulShutdown(stop::countDown, STOP_TIMEOUT)) {
            try (Progress shown = new Progress(err, clock)) {
                follow(progress, shown);
            } catch (CommandException e) {
                throw new CommandException(e.getMessage() + "; " + remainder(progress, e), e);
            }
            if (!progress.moves().isEnded()) {
                err.println("Interrupted: " + remainder(progress, handOverThrottle()));
                err.flush();
                return false;
            }
            removeThrottle(all);
            reassignments.electPreferredLeaders(moves);
        }
        int cancelled = progress.cancelled().size();
        return finish(cancelled == 0 ? "Done: all partitions have their new replicas"
                : ConsoleText.count(cancelled, "partition") + " did not move: the reassignment was cancelled",
                plan.moves().size(), cancelled);
    }

    private void removeThrottle(Set<String> topics) throws CommandException {
        if (rate == 0)
            return;
        try {
            throttle.remove(topics);
        } catch (CommandException e) {
            throw new CommandException("All partitions have moved, but the throttle remains: "
                    + e.getMessage() + "; 'tidemark reassign watch --remove-throttle' removes it", e);
        }
    }

    /** A cluster that has stopped responding is not asked to remove the throttle. */
    private String remainder(PlanProgress progress, CommandException failure) {
        boolean isSilent = failure.getCause() instanceof RetriableException;
        return remainder(progress, isSilent && rate != 0 ? REMOVE_THROTTLE : handOverThrottle());
    }

    /** What goes on in the cluster after the command has ended early. */
    private static String remainder(PlanProgress progress, String watchOption) {
        String copied = "still being copied: %s ('tidemark reassign watch%s' shows how far)"
                .formatted(ConsoleText.count(progress.moves().active().size(), "partition"), watchOption);
        return progress.moves().waitingCount() == 0 ? copied
                : "%s; not started: %s (run the command again for them)".formatted(copied,
                        ConsoleText.count(progress.moves().waitingCount(), "partition"));
    }

    /** Starts and observes moves until all have ended or the command is to stop. */
    private void follow(PlanProgress progress, Progress shown) throws CommandException {
        CopyMonitor monitor = new CopyMonitor(client, clock);
        long answeredNanos = clock.monotonicNanos();
        while (!progress.moves().isEnded() && stop.getCount() > 0) {
            try {
                observe(progress, monitor, shown);
                answeredNanos = clock.monotonicNanos();
            } catch (CommandException e) {
                if (!(e.getCause() instanceof RetriableException)
                        || clock.monotonicNanos() - answeredNanos > PATIENCE_NANOS)
                    throw e;
                shown.update("The cluster does not respond, retrying: " + e.getMessage());
            }
            if (!progress.moves().isEnded())
                pause(stop);
        }
    }

    private void observe(PlanProgress progress, CopyMonitor monitor, Progress shown) throws CommandException {
        unconfirmed.addAll(progress.moves().start(_ -> true));
        reassignments.start(unconfirmed);
        hasStarted = true;
        unconfirmed.clear();
        Collection<PlannedMove> active = progress.moves().active();
        Set<TopicPartition> reassigning = reassignments
                .of(active.stream().map(PlannedMove::partition).collect(Collectors.toSet())).keySet();
        Map<TopicPartition, TopicPartitionInfo> partitions = reassignments.describe(active);
        progress.observe(reassigning, partitions);
        if (progress.moves().isEnded())
            return;
        monitor.forget(progress.cancelled());
        CopyStatus status = monitor.status(progress.moves().unfinished(), partitions);
        shown.update(status.text() + (status.obstacle().isEmpty() ? limit() : ""));
        follow(partitions, status);
        requireLeader(active, partitions, status);
    }

    private String limit() {
        return pace == null ? "" : " (limited to " + DataSize.format(rate) + "/s for each broker)";
    }

    /** Changes the limit if the pace has changed. */
    private void follow(Map<TopicPartition, TopicPartitionInfo> partitions, CopyStatus status)
            throws CommandException {
        if (pace == null)
            return;
        pace.observe(partitions, status.bytesPerSecond());
        if (pace.bytesPerSecond() != rate) {
            throttle.setRate(pace.bytesPerSecond());
            rate = pace.bytesPerSecond();
        }
    }

    /** Without a leader there is nothing to copy from, and only the operator can change that. */
    private void requireLeader(Collection<PlannedMove> active,
            Map<TopicPartition, TopicPartitionInfo> partitions,
            CopyStatus status) throws CommandException {
        if (active.stream().anyMatch(each -> TopicPartitions.hasLeader(partitions.get(each.partition()))))
            copyableNanos = clock.monotonicNanos();
        else if (clock.monotonicNanos() - copyableNanos > LEADERLESS_NANOS)
            throw new CommandException(
                    "%s cannot be copied without a leader; start the broker that has the records, "
                            .formatted(String.join(", ", status.leaderless()))
                            + "or, if they are lost permanently, see 'tidemark elect unclean --help'");
    }

    /** Waits for the next observation, or until the command is to stop. */
    static void pause(CountDownLatch stop) throws CommandException {
        try {
            if (stop.await(POLL_MS, TimeUnit.MILLISECONDS))
                return;
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    private boolean finish(String sentence, int partitions, int cancelled) {
        record Outcome(int partitions, int cancelled, boolean dryRun, boolean detached) {}
        if (options.isJson())
            new JsonLines(out)
                    .write(new Outcome(partitions, cancelled, options.isDryRun(), options.isDetached()));
        else
            out.println(sentence);
        return cancelled == 0;
    }
}

package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.LogEnd;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.decision.ReportedLogEnds;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log ends that brokers report with their heartbeats, at most one for each replica of a partition without a
 * leader, and ends the waits for them. None of it is in the metadata: brokers repeat their reports, and a new active
 * controller starts its waits again. Owned by the controller's shard.
 */
public final class LogEndReports implements ReportedLogEnds {
    /** How long an election waits for replicas that may have a longer log than those that are back. */
    public static final long MAX_WAIT_MS = 15_000;

    private static final long CHECK_INTERVAL_MS = 500;
    private static final Logger LOG = LoggerFactory.getLogger(LogEndReports.class);

    private record Report(long brokerEpoch, LogEnd end) {}

    /** The reports for one election, by broker id. */
    private static final class Ballot {
        final Map<Integer, Report> reports = new HashMap<>();
        boolean isAwaited;
        long deadlineNanos;
    }

    private final Shard shard;
    private final Clock clock;
    private final Supplier<ClusterImage> image;
    private final Runnable elect;
    private final Map<Election, Ballot> ballots = new HashMap<>();

    private boolean isCheckScheduled;
    private boolean isWaiting;

    /**
     * @param image the newest image
     * @param elect starts to decide the partitions without a leader again, unless that is under way
     */
    public LogEndReports(Shard shard, Clock clock, Supplier<ClusterImage> image, Runnable elect) {
        this.shard = shard;
        this.clock = clock;
        this.image = image;
        this.elect = elect;
    }

    public void onHeartbeat(BrokerImage broker, LogEndReport report) {
        boolean isDue = false;
        for (LogEnd each : report.getEndsList())
            isDue |= add(broker, each);
        if (isDue)
            elect.run();
    }

    /** Returns whether the report is new, and an election waits for it. */
    private boolean add(BrokerImage broker, LogEnd end) {
        Election election = new Election(new Uuid(end.getTopicIdHigh(), end.getTopicIdLow()),
                end.getPartition(),
                end.getLeaderEpoch());
        if (!isOpen(election))
            return false;
        Ballot ballot = ballot(election);
        Report report = new Report(broker.epoch(), end);
        return !report.equals(ballot.reports.put(broker.id(), report)) && ballot.isAwaited;
    }

    private boolean isOpen(Election election) {
        PartitionImage partition = image.get().topics().partition(election.topicId(), election.partition());
        return partition != null && !partition.hasLeader()
                && partition.leaderEpoch() == election.leaderEpoch();
    }

    private Ballot ballot(Election election) {
        scheduleCheck();
        return ballots.computeIfAbsent(election, _ -> new Ballot());
    }

    @Override
    public @Nullable LogEnd of(Election election, BrokerImage broker) {
        Ballot ballot = ballots.get(election);
        Report report = ballot == null ? null : ballot.reports.get(broker.id());
        return report == null || report.brokerEpoch() != broker.epoch() ? null : report.end();
    }

    @Override
    public boolean await(Election election) {
        if (!isWaiting)
            LOG.info(
                    "Waiting up to {} ms for the log ends of replicas: no replica of partition {} of topic {}, and"
                            + " possibly of others, is known to have all records",
                    MAX_WAIT_MS, election.partition(), election.topicId());
        isWaiting = true;
        Ballot ballot = ballot(election);
        if (!ballot.isAwaited) {
            ballot.isAwaited = true;
            ballot.deadlineNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS);
        }
        return clock.monotonicNanos() - ballot.deadlineNanos < 0;
    }

    @Override
    public void awaitAll(Election election) {
        if (!isWaiting)
            LOG.info(
                    "Waiting for the log ends of all replicas of partition {} of topic {}, and possibly of others,"
                            + " since the quorum was recovered",
                    election.partition(), election.topicId());
        isWaiting = true;
        ballot(election).isAwaited = true;
    }

    private void scheduleCheck() {
        if (!isCheckScheduled)
            shard.schedule(CHECK_INTERVAL_MS, this::check);
        isCheckScheduled = true;
    }

    /** Decides again while an election waits: its time may be over, or a sweep may have passed it before a report. */
    private void check() {
        isCheckScheduled = false;
        boolean isDue = isWaiting;
        ballots.keySet().removeIf(each -> !isOpen(each));
        isWaiting = ballots.values().stream().anyMatch(each -> each.isAwaited);
        if (!ballots.isEmpty())
            scheduleCheck();
        if (isDue)
            elect.run();
    }

    /** Clears the state when this node is no longer active. */
    void forget() {
        ballots.clear();
        isWaiting = false;
    }
}

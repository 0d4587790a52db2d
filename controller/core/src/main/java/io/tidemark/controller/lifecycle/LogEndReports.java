package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metrics.OwnedCounter;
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
    private static final long CHECK_INTERVAL_MS = 500;
    private static final Logger LOG = LoggerFactory.getLogger(LogEndReports.class);

    private record Report(long brokerEpoch, LogEnd end) {}

    /** The reports for one election, by broker id. */
    private static final class Ballot {
        final Map<Integer, Report> reports = new HashMap<>();
        boolean isAwaited;
        long awaitedSinceNanos;
    }

    private final Shard shard;
    private final Clock clock;
    private final Supplier<ClusterImage> image;
    private final Runnable elect;
    private final Map<Election, Ballot> ballots = new HashMap<>();

    /** By broker id, the epoch in which a heartbeat has said that the broker's logs cannot be outdated. */
    private final Map<Integer, Long> trustedEpochs = new HashMap<>();
    private final OwnedCounter delayedElections = new OwnedCounter();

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
        if (!report.getMayBeOutdated() && mayBeOutdated(broker)) {
            trustedEpochs.put(broker.id(), broker.epoch());
            isDue = isWaiting;
        }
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

    /** A new active controller knows this of no broker until its first heartbeat. */
    @Override
    public boolean mayBeOutdated(BrokerImage broker) {
        Long trusted = trustedEpochs.get(broker.id());
        return trusted == null || trusted != broker.epoch();
    }

    @Override
    public boolean await(Election election, long limitMs) {
        if (!isWaiting)
            LOG.info(
                    "Waiting up to {} ms for the log ends of replicas: no replica of partition {} of topic {}, and"
                            + " possibly of others, is known to have all records",
                    MAX_WAIT_MS, election.partition(), election.topicId());
        isWaiting = true;
        Ballot ballot = ballot(election);
        if (!ballot.isAwaited) {
            ballot.isAwaited = true;
            ballot.awaitedSinceNanos = clock.monotonicNanos();
            // The decision that removes a leader asks in that leader's epoch, and the next one asks again.
            if (isOpen(election))
                delayedElections.add(1);
        }
        return clock.monotonicNanos() - ballot.awaitedSinceNanos < TimeUnit.MILLISECONDS.toNanos(limitMs);
    }

    /** Returns how many elections have begun such a wait since the start. Callable on any thread. */
    public long delayedElections() {
        return delayedElections.get();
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
        trustedEpochs.clear();
        isWaiting = false;
    }
}

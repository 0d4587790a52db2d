package io.tidemark.replication.partition;

import io.tidemark.common.task.Backoff;
import io.tidemark.replication.checkpoint.EmptyLogMarker;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import io.tidemark.replication.tier.RestartPoint;
import io.tidemark.replication.tier.ShardTier;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a replica whose log lacks the records in remote storage begin after them. That is a follower whose log ends before
 * the leader's begins, or a leader that has nothing and no other replica in sync: its topic is being restored, or all disks
 * with the partition were lost. Such a leader waits for the store, unless its {@link EmptyLogMarker} and the epochs show
 * that the partition has never had a record. Owned by the shard.
 */
final class TieredRestart {
    private static final Logger LOG = LoggerFactory.getLogger(TieredRestart.class);

    /** The longest pause between two attempts; short, since the partition lacks a replica meanwhile. */
    private static final int MAX_PAUSE_MS = 5_000;

    /** How long a leader that needs no answer of the store waits for one. */
    private static final int PATIENCE_MS = 2_000;

    private final ReplicaContext context;
    private final LocalReplica local;
    private final Partition replica;
    private final LogJobs jobs;
    private @Nullable Backoff backoff;

    /** The leader epoch for which the store is being asked, and the one for which it has nothing. */
    private int askedEpoch = -1;
    private int emptyEpoch = -1;

    /** The last partition epoch in which the replica did not lead, but was known to have all committed records. */
    private int completeIn = Integer.MIN_VALUE;

    /** What the marker shall say, and whether it is being written. */
    private int marked = Integer.MIN_VALUE;
    private boolean isMarking;

    TieredRestart(ReplicaContext context, LocalReplica local, Partition replica, LogJobs jobs) {
        this.context = context;
        this.local = local;
        this.replica = replica;
        this.jobs = jobs;
    }

    // ---- a follower

    /** Suspends a follower's fetches until its log begins where the store tells; after a failure it fetches again. */
    void follow(Follower follower, long leaderStartOffset) {
        ShardTier tier = context.tier();
        if (tier == null) {
            LOG.error("{} cannot catch up: {}", local.id(), LeaderTiering.NO_STORE);
            follower.awaitStore();
            return;
        }
        int leaderEpoch = follower.leaderEpoch();
        Runnable fetchAgain = () -> later(tier, () -> {
            follower.stopAwaitingStore();
            if (follower.equals(replica.role()) && !jobs.isLogHeld())
                replica.resume();
        });
        follower.awaitStore();
        tier.transfers().run(
                () -> RestartPoint.ofFollower(tier.store(), local.remoteLocation(), leaderEpoch,
                        leaderStartOffset),
                found -> {
                    if (found.isPresent() && follower.equals(replica.role()) && !jobs.isLogHeld())
                        restart(found.get());
                    else
                        fetchAgain.run();
                }, _ -> fetchAgain.run());
    }

    // ---- a leader

    /** Returns whether the replica may lead now; otherwise it asks the store, and applies the registration again. */
    boolean mayLead(PartitionRegistration next) {
        if (!isEmptyAndTiered())
            return true;
        int leaderEpoch = next.leaderEpoch();
        if (leaderEpoch == 0 || next.isr().size() > 1 || leaderEpoch == emptyEpoch) {
            mark(leaderEpoch);
            return true;
        }
        if (askedEpoch != leaderEpoch) {
            askedEpoch = leaderEpoch;
            EmptyLogMarker marker = marker();
            context.onIo(() -> {
                OptionalInt ledEpoch = marker.read();
                context.shard().execute(() -> examine(next,
                        ledEpoch.isPresent() && hasMissedNothing(ledEpoch.getAsInt(), next)));
            });
        }
        return false;
    }

    private void examine(PartitionRegistration next, boolean isKnownEmpty) {
        ShardTier tier = context.tier();
        int leaderEpoch = next.leaderEpoch();
        if (askedEpoch != leaderEpoch || replica.isOffline())
            return;
        if (tier != null && isKnownEmpty)
            crossCheck(tier, leaderEpoch);
        else if (tier != null)
            ask(tier, leaderEpoch);
        else if (isKnownEmpty)
            leadEmpty(leaderEpoch);
        else
            LOG.error("{} has no local records, and cannot become leader: {}", local.id(),
                    LeaderTiering.NO_STORE);
    }

    /** Leads unless the store contradicts the marker in time, as it does for a disk that was restored from a backup. */
    private void crossCheck(ShardTier tier, int leaderEpoch) {
        AtomicBoolean isDecided = new AtomicBoolean();
        Consumer<Boolean> decide = hasRecords -> {
            if (isDecided.getAndSet(true) || askedEpoch != leaderEpoch || replica.isOffline())
                return;
            if (hasRecords)
                ask(tier, leaderEpoch);
            else
                leadEmpty(leaderEpoch);
        };
        tier.shard().schedule(PATIENCE_MS, () -> decide.accept(false));
        tier.transfers().run(() -> RestartPoint.hasRecords(tier.store(), local.remoteLocation()), decide,
                _ -> decide.accept(false));
    }

    private void ask(ShardTier tier, int leaderEpoch) {
        Runnable askAgain = () -> later(tier, () -> {
            if (askedEpoch == leaderEpoch)
                askedEpoch = -1;
            if (isWaitingToLead(leaderEpoch))
                replica.resume();
        });
        tier.transfers().run(() -> RestartPoint.ofLeader(tier, local.remoteLocation(), leaderEpoch),
                found -> {
                    if (isWaitingToLead(leaderEpoch))
                        lead(leaderEpoch, found);
                    else
                        askAgain.run();
                }, _ -> askAgain.run());
    }

    private boolean isWaitingToLead(int leaderEpoch) {
        PartitionRegistration newest = replica.registration();
        return replica.role() instanceof PartitionRole.Settling && !jobs.isLogHeld() && newest != null
                && newest.leaderEpoch() == leaderEpoch;
    }

    private void lead(int leaderEpoch, RestartPoint found) {
        if (found.offset() > 0) {
            LOG.info("{} has no local records; continuing after those in remote storage, at offset {}",
                    local.id(), found.offset());
            restart(found);
        } else {
            leadEmpty(leaderEpoch);
        }
    }

    private void leadEmpty(int leaderEpoch) {
        emptyEpoch = leaderEpoch;
        if (isWaitingToLead(leaderEpoch))
            replica.resume();
    }

    // ---- evidence that the partition is empty

    /** Takes note of a registration that was just assigned. */
    void assigned(PartitionRegistration next) {
        int self = context.brokerId();
        if (!isEmptyAndTiered() || next.isLedBy(self))
            return;
        if (next.isr().contains(self)
                || context.cluster().isEligibleIn(local.id(), next.partitionEpoch(), self))
            completeIn = next.partitionEpoch();
        if (next.hasLeader() && next.isr().contains(self))
            mark(EmptyLogMarker.FOLLOWER);
    }

    private boolean isEmptyAndTiered() {
        return local.log().config().tiering().isOn() && local.log().logEndOffset() == 0;
    }

    /**
     * Returns whether no other replica can have committed a record since the marker was written. A broker that restarts
     * skips the epoch in which the partition had no leader.
     */
    private boolean hasMissedNothing(int ledEpoch, PartitionRegistration next) {
        int skipped = next.replicas().size() == 1 ? 1 : 0;
        return next.partitionEpoch() == completeIn + 1
                || (ledEpoch != EmptyLogMarker.FOLLOWER && next.leaderEpoch() <= ledEpoch + 1 + skipped);
    }

    private EmptyLogMarker marker() {
        return new EmptyLogMarker(local.log().owner().disk(), local.log().directory(), local.id().topicId());
    }

    private void mark(int ledEpoch) {
        if (marked == ledEpoch)
            return;
        marked = ledEpoch;
        if (!isMarking)
            writeMarker(ledEpoch);
    }

    private void writeMarker(int ledEpoch) {
        EmptyLogMarker marker = marker();
        isMarking = true;
        context.jobs().onIo(() -> marker.write(ledEpoch), _ -> {
            isMarking = false;
            if (marked != ledEpoch)
                writeMarker(marked);
        });
    }

    // ---- both

    private void restart(RestartPoint point) {
        backoff = null;
        replica.settle();
        jobs.restartAt(point.offset(), point.producers(), replica::applyNewest);
    }

    private void later(ShardTier tier, Runnable task) {
        if (backoff == null)
            backoff = new Backoff(tier.randomness(), Transfers.FIRST_PAUSE_MS, MAX_PAUSE_MS);
        tier.shard().schedule(backoff.nextMs(), task);
    }
}

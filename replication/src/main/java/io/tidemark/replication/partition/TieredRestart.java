package io.tidemark.replication.partition;

import io.tidemark.common.port.Backoff;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.tier.RestartPoint;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.replication.tier.Transfers;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a replica whose log lacks the records in remote storage begin after them. That is a follower whose log ends before
 * the leader's begins, or a leader that has nothing and no other replica in sync: its topic is being restored, or all disks
 * with the partition were lost. Owned by the shard.
 */
final class TieredRestart {
    private static final Logger LOG = LoggerFactory.getLogger(TieredRestart.class);

    /** The longest pause between two attempts; short, since the partition lacks a replica meanwhile. */
    private static final int MAX_PAUSE_MS = 5_000;

    private final LocalReplica local;
    private final CurrentRole role;
    private final BooleanSupplier isLogHeld;
    private final Consumer<FollowerStep> truncate;
    private final Runnable proceed;
    private @Nullable Backoff backoff;

    /** The leader epoch for which the store is being asked, and the one for which it has nothing. */
    private int askedEpoch = -1;
    private int emptyEpoch = -1;

    /**
     * @param isLogHeld whether a job replaces or truncates the log now
     * @param truncate empties the log, and then applies the newest registration
     * @param proceed continues with the log as it is: applies the newest registration, and fetches if it follows
     */
    TieredRestart(LocalReplica local, CurrentRole role, BooleanSupplier isLogHeld,
            Consumer<FollowerStep> truncate,
            Runnable proceed) {
        this.local = local;
        this.role = role;
        this.isLogHeld = isLogHeld;
        this.truncate = truncate;
        this.proceed = proceed;
    }

    // ---- a follower

    /** Suspends a follower's fetches until its log begins where the store tells; after a failure it fetches again. */
    void follow(Follower follower, long leaderStartOffset) {
        ShardTier tier = Objects.requireNonNull(local.context.tier());
        int leaderEpoch = follower.leaderEpoch();
        Runnable fetchAgain = () -> later(tier, () -> {
            follower.setWaitingForStore(false);
            if (follower.equals(role.get()) && !isLogHeld.getAsBoolean())
                proceed.run();
        });
        follower.setWaitingForStore(true);
        tier.transfers().run(
                () -> RestartPoint.ofFollower(tier.store(), local.partition, leaderEpoch, leaderStartOffset),
                found -> {
                    if (found.isPresent() && follower.equals(role.get()) && !isLogHeld.getAsBoolean())
                        restart(found.get());
                    else
                        fetchAgain.run();
                }, _ -> fetchAgain.run());
    }

    // ---- a leader

    /** Returns whether the replica may lead now; otherwise it asks the store, and applies the registration again. */
    boolean mayLead(PartitionRegistration next) {
        ShardTier tier = local.context.tier();
        int leaderEpoch = next.leaderEpoch();
        if (tier == null || !local.log.config().tiering().isOn() || local.log.logEndOffset() > 0
                || leaderEpoch == 0
                || next.isr().size() > 1 || leaderEpoch == emptyEpoch)
            return true;
        if (askedEpoch != leaderEpoch)
            ask(tier, leaderEpoch);
        return false;
    }

    private void ask(ShardTier tier, int leaderEpoch) {
        askedEpoch = leaderEpoch;
        Runnable askAgain = () -> later(tier, () -> {
            if (askedEpoch == leaderEpoch)
                askedEpoch = -1;
            if (isWaitingToLead(leaderEpoch))
                proceed.run();
        });
        tier.transfers().run(() -> RestartPoint.ofLeader(tier.store(), local.partition, leaderEpoch),
                found -> {
                    if (isWaitingToLead(leaderEpoch))
                        lead(leaderEpoch, found);
                    else
                        askAgain.run();
                }, _ -> askAgain.run());
    }

    private boolean isWaitingToLead(int leaderEpoch) {
        PartitionRegistration newest = role.registration();
        return role.get() instanceof PartitionRole.Settling && !isLogHeld.getAsBoolean() && newest != null
                && newest.leaderEpoch() == leaderEpoch;
    }

    private void lead(int leaderEpoch, RestartPoint found) {
        if (found.offset() > 0) {
            LOG.info("{} has no records here, and continues after those in the remote storage, at offset {}",
                    local.partition, found.offset());
            restart(found);
        } else {
            emptyEpoch = leaderEpoch;
            proceed.run();
        }
    }

    // ---- both

    private void restart(RestartPoint point) {
        backoff = null;
        truncate.accept(new FollowerStep.RestartAt(point.offset(), null, point.producers()));
    }

    private void later(ShardTier tier, Runnable task) {
        if (backoff == null)
            backoff = new Backoff(tier.randomness(), Transfers.FIRST_PAUSE_MS, MAX_PAUSE_MS);
        tier.shard().schedule(backoff.nextMs(), task);
    }
}

package io.tidemark.replication.flow;

import io.tidemark.replication.replica.DiskTurns;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the appends to one partition back while its disk or its followers have no room. Every write waits for its
 * connection's turn at the disk. One with acks=all also waits for room in the {@link ReplicationWindow}, and for the
 * {@link CatchUpPace}. A write that is still here at its deadline fails without an append. The gate outlasts
 * the replica's roles. Owned by the shard.
 */
public final class WriteGate {
    /** After releasing this many bytes, the shard serves its connections before it releases more. */
    static final long TURN_BYTES = 1L << 20;

    /** The replica behind the gate. */
    public interface GatedReplica {
        /** Returns whether it leads, and its high watermark advances when its followers fetch. */
        boolean isCommitting();

        /** Returns whether the followers that it waits for are busy copying, maybe other partitions. */
        boolean isAwaitingTransfers();

        /** Returns when to ask again whether its disk takes a write of a connection; 0 if it does now. */
        long diskDelayMs(Object connection);

        void chargeDisk(Object connection, int bytes);
    }

    private final SharedWindow shared;
    private final GatedReplica replica;
    private final ReplicationWindow window;
    private final HeldWrites held = new HeldWrites();
    private CatchUpPace.@Nullable Share catchUp;
    private int catchingUpFollowers;
    private boolean hasUnreplicatedAcks;
    private long releaseMs = Long.MAX_VALUE;

    public WriteGate(SharedWindow shared, GatedReplica replica) {
        this.shared = shared;
        this.replica = replica;
        window = new ReplicationWindow(shared, replica::isAwaitingTransfers);
    }

    /** Returns whether a write may be appended now. Otherwise it proceeds later, or is dropped. */
    public boolean admit(IncomingWrite write) {
        // The client may have given up during an earlier wait: for a stuck shard, the log or another thread.
        if (write.isAbandoned()) {
            write.drop();
            return false;
        }
        if (write.heldMs() > 0) {
            held.countEarlierWait(write, shared.nowMs());
            shared.markSaturated();
        }
        WaitCause cause = causeToWait(write, false);
        boolean isNext = held.isEmpty()
                || (!write.awaitsReplication() && !held.hasWriteOf(write.connection()));
        if (cause == null && isNext) {
            charge(write);
            return true;
        }
        if (cause != null && held.isEmpty())
            held.setCause(cause, shared.nowMs());
        held.add(write, shared.nowMs());
        shared.markSaturated();
        releaseIn(0);
        return false;
    }

    /**
     * Returns why a write cannot be appended now, or null. One that the replica is going to refuse does not wait for
     * followers.
     *
     * @param isBorrowing whether it is this partition's turn at the shared window
     */
    private @Nullable WaitCause causeToWait(IncomingWrite write, boolean isBorrowing) {
        if (replica.diskDelayMs(write.connection()) > 0)
            return WaitCause.DISK;
        if (!write.awaitsReplication())
            return null;
        boolean isPaced = catchUp != null && catchUp.delayMs() > 0;
        boolean hasRoom = window.fits(write.bytes())
                || window.hasCreditFor(write.bytes(), write.backlogDeadlineMs())
                || (window.mayBorrow() && (isBorrowing || shared.isAvailable()));
        if ((hasRoom && !isPaced) || !replica.isCommitting())
            return null;
        return isPaced ? WaitCause.CATCH_UP : WaitCause.REPLICATION;
    }

    private void charge(IncomingWrite write) {
        int bytes = write.bytes();
        replica.chargeDisk(write.connection(), bytes);
        if (write.awaitsReplication()) {
            window.spendCredit(bytes);
            if (catchUp != null)
                catchUp.appended((long) bytes * catchingUpFollowers, window.hasQueue());
        } else {
            hasUnreplicatedAcks = true;
            window.bypass(bytes);
        }
    }

    public boolean isHolding() {
        return !held.isEmpty();
    }

    /** Returns since when the oldest unreplicated records have waited without any progress. */
    public long progressMs() {
        return window.progressMs();
    }

    public BackpressureView view() {
        return held.view(window.unreplicatedBytes(), catchUp != null && catchUp.isPaced(),
                hasUnreplicatedAcks,
                shared.nowMs());
    }

    // ---- events of the leader

    /** Counts an append of any origin. */
    public void appended(int bytes) {
        window.appended(bytes);
    }

    /** Sets the number of followers outside the ISR that writers may be slowed down for. */
    public void setCatchingUp(int followers) {
        catchingUpFollowers = followers;
        if (followers == 0)
            catchUp = null;
        else if (catchUp == null)
            catchUp = shared.newCatchUpShare();
    }

    /** Counts records that one of those followers was sent. */
    public void sentToCatchUp(int bytes) {
        if (catchUp != null)
            catchUp.copied(bytes);
    }

    /** As {@link ReplicationWindow#replicated}. */
    public void replicated(long records, long remainingRecords) {
        window.replicated(records, remainingRecords);
        hasUnreplicatedAcks &= remainingRecords > 0;
        releaseIn(0);
    }

    /** Called periodically, and when the ISR has changed. Drops the writes that wait in vain. */
    public void recheck() {
        if (window.unreplicatedBytes() > 0)
            window.updateBorrowed(shared.nowMs());
        if (held.isEmpty())
            return;
        shared.markSaturated();
        shared.shard().execute(() -> {
            held.removeAll(this::isOver, shared.nowMs()).forEach(IncomingWrite::drop);
            releaseIn(0);
        });
    }

    private boolean isOver(IncomingWrite write) {
        return write.isAbandoned() || write.deadlineMs() <= shared.nowMs();
    }

    /** Called when the replica has stopped leading. */
    public void reset() {
        window.clear();
        hasUnreplicatedAcks = false;
        setCatchingUp(0);
        shared.stopAwaiting(this);
        releaseIn(0);
    }

    // ---- releasing

    /** Releases in a later turn, so that the fetch that has made room is answered first. */
    private void releaseIn(long delayMs) {
        if (held.isEmpty())
            return;
        long atMs = shared.nowMs() + delayMs;
        if (atMs >= releaseMs)
            return;
        releaseMs = atMs;
        shared.shard().schedule(delayMs, () -> {
            if (releaseMs == atMs)
                release();
        });
    }

    private void release() {
        releaseMs = Long.MAX_VALUE;
        long bytes = 0;
        while (bytes < TURN_BYTES) {
            IncomingWrite next = findNext(false);
            if (next == null)
                return;
            bytes += release(next);
        }
        releaseIn(0);
    }

    /** Takes this partition's turn at the shared window, and returns the bytes that it has released. */
    int borrow() {
        IncomingWrite next = findNext(true);
        if (next == null)
            return 0;
        int bytes = release(next);
        if (!held.isEmpty())
            shared.await(this);
        releaseIn(0);
        return bytes;
    }

    /**
     * Returns the first write in turn that can be appended. Otherwise it arranges for another attempt. A connection that
     * waits for the disk is passed over, but no write with acks=all overtakes one that waits for the followers.
     */
    private @Nullable IncomingWrite findNext(boolean isBorrowing) {
        WaitCause cause = WaitCause.DISK;
        long retryMs = Long.MAX_VALUE;
        for (Iterator<IncomingWrite> all = held.firstWrites().iterator(); all.hasNext();) {
            IncomingWrite each = all.next();
            if (cause != WaitCause.DISK && each.awaitsReplication())
                continue;
            WaitCause own = causeToWait(each, isBorrowing);
            if (own == null)
                return each;
            if (own == WaitCause.DISK)
                retryMs = Math.min(retryMs, replica.diskDelayMs(each.connection()));
            else
                cause = own;
            if (cause != WaitCause.DISK && held.doAllAwaitReplication())
                break;
        }
        if (!held.isEmpty())
            held.setCause(cause, shared.nowMs());
        if (cause == WaitCause.REPLICATION && window.mayBorrow())
            shared.await(this);
        if (cause == WaitCause.CATCH_UP || retryMs != Long.MAX_VALUE)
            releaseIn(Math.clamp(retryMs, 1, DiskTurns.MAX_DELAY_MS));
        return null;
    }

    private int release(IncomingWrite write) {
        int bytes = write.bytes();
        held.remove(write, shared.nowMs());
        if (isOver(write)) {
            write.drop();
        } else {
            charge(write);
            write.proceed();
        }
        return bytes;
    }
}

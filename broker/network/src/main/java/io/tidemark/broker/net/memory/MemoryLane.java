package io.tidemark.broker.net.memory;

import static io.tidemark.broker.net.memory.FrameMemory.SLOW_SENDERS;

import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A part of the {@link FrameMemory}, and the frames that wait for it. Users take turns, and each user's frames keep
 * their order. A frame is granted while any memory is free, so the limit can be exceeded by one frame, and none is too
 * large. Owned by a shard; a connection has at most one frame in the queue.
 *
 * <p>Whether a frame is slow shows only after its grant. If slow frames have their share by then, it is suspended: it
 * keeps what has arrived, and queues again for the rest.
 */
final class MemoryLane {
    /** A user may have this many times the memory that is still free: three quarters alone, three sevenths as one of two. */
    static final int SHARE_OF_FREE = 3;

    /**
     * After granting this much, the lane lets the shard poll its sockets before it grants more. So a turn of the event
     * loop stays short however many connections have frames to read.
     */
    static final long TURN_BYTES = 1L << 20;

    private static final int STALLED_ONE_IN = 4;

    /** The most that suspended frames hold. They cannot fill the lane, so one of them can always continue. */
    private static final int SUSPENDED_ONE_IN = 4;

    /** What other frames get even if slow and suspended ones have exceeded the limit. */
    private static final int FAST_ONE_IN = 4;

    private final Shard shard;
    private final long limitBytes;
    private final Map<String, Long> bytesByUser = new HashMap<>();

    /** In the order of the users' next turns. */
    private final SequencedMap<String, SequencedSet<FrameReservation>> waiting = new LinkedHashMap<>();

    /** The waiting frames that hold memory, with its size. It counts towards no user's share. */
    private final Map<FrameReservation, Integer> suspended = new HashMap<>();
    private long suspendedBytes;

    /** Only the shard writes it. */
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong stalledBytes = new AtomicLong();
    private volatile boolean hasWaiting;
    private long turnBytes;
    private boolean isTurnScheduled;

    MemoryLane(Shard shard, long limitBytes) {
        this.shard = shard;
        this.limitBytes = Math.max(1, limitBytes);
    }

    Shard shard() {
        return shard;
    }

    /** Safe on any thread. */
    long usedBytes() {
        return usedBytes.getOpaque();
    }

    /** Safe on any thread. */
    boolean isHalfFull() {
        return usedBytes() > limitBytes / 2;
    }

    /** Grants a reservation unless it has to wait. */
    boolean tryGrant(FrameReservation reservation) {
        if (!waiting.isEmpty() || turnBytes >= TURN_BYTES || !hasRoom(reservation))
            return false;
        take(reservation);
        return true;
    }

    void enqueue(FrameReservation reservation) {
        waiting.computeIfAbsent(reservation.user(), _ -> new LinkedHashSet<>()).add(reservation);
        hasWaiting = true;
        scheduleTurn();
    }

    /** As {@link FrameReservation#demote}. If too much is suspended already, the frame continues as it is. */
    void demote(FrameReservation reservation, int keptBytes) {
        if (!waiting.containsKey(SLOW_SENDERS)
                && bytesOf(SLOW_SENDERS) < limitBytes - limitBytes / FAST_ONE_IN) {
            release(reservation);
            reservation.setUser(SLOW_SENDERS);
            count(SLOW_SENDERS, reservation.bytes());
            reservation.onGranted();
        } else if (suspendedBytes + keptBytes <= limitBytes / SUSPENDED_ONE_IN) {
            release(reservation);
            reservation.setUser(SLOW_SENDERS);
            suspended.put(reservation, keptBytes);
            countSuspended(keptBytes);
            enqueue(reservation);
        } else {
            reservation.onGranted();
        }
    }

    /** Frees the memory of a reservation, or removes it from the queue. */
    void release(FrameReservation reservation) {
        boolean holdsMemory = suspendedBytes > 0 && suspended.containsKey(reservation);
        if (!dequeue(reservation))
            count(reservation.user(), -reservation.bytes());
        else if (!holdsMemory)
            return;
        if (!waiting.isEmpty())
            scheduleTurn();
    }

    private boolean hasRoom(FrameReservation reservation) {
        return bytesOf(reservation.user()) / SHARE_OF_FREE < limitBytes - usedBytes.getPlain()
                || (!reservation.user().equals(SLOW_SENDERS) && reservation.bytes() <= guaranteedRoom());
    }

    /** Returns what is left of the part that slow frames cannot take. */
    private long guaranteedRoom() {
        return limitBytes / FAST_ONE_IN - (usedBytes.getPlain() - bytesOf(SLOW_SENDERS) - suspendedBytes);
    }

    private long bytesOf(String user) {
        return bytesByUser.getOrDefault(user, 0L);
    }

    private void countSuspended(long bytes) {
        suspendedBytes += bytes;
        usedBytes.setOpaque(usedBytes.getPlain() + bytes);
    }

    private void take(FrameReservation reservation) {
        count(reservation.user(), reservation.bytes());
        turnBytes += reservation.bytes();
        if (turnBytes >= TURN_BYTES)
            scheduleTurn();
    }

    private void count(String user, long bytes) {
        usedBytes.setOpaque(usedBytes.getPlain() + bytes);
        if (bytesByUser.merge(user, bytes, Long::sum) == 0)
            bytesByUser.remove(user);
    }

    /** Removes a reservation if it waits, and moves its user behind the others. */
    private boolean dequeue(FrameReservation reservation) {
        SequencedSet<FrameReservation> ofUser = waiting.get(reservation.user());
        if (ofUser == null || !ofUser.remove(reservation))
            return false;
        Integer keptBytes = suspended.remove(reservation);
        if (keptBytes != null)
            countSuspended(-keptBytes);
        if (ofUser.isEmpty())
            waiting.remove(reservation.user());
        else
            waiting.putLast(reservation.user(), ofUser);
        hasWaiting = !waiting.isEmpty();
        return true;
    }

    private void scheduleTurn() {
        if (isTurnScheduled)
            return;
        isTurnScheduled = true;
        // A timer, since the shard would run a task before it polls its sockets again.
        shard.schedule(0, this::grantWaiting);
    }

    private void grantWaiting() {
        isTurnScheduled = false;
        turnBytes = 0;
        for (FrameReservation next = nextInTurn(); next != null; next = nextInTurn()) {
            dequeue(next);
            take(next);
            next.onGranted();
        }
    }

    private @Nullable FrameReservation nextInTurn() {
        if (turnBytes >= TURN_BYTES || (usedBytes.getPlain() >= limitBytes && guaranteedRoom() <= 0))
            return null;
        for (SequencedSet<FrameReservation> each : waiting.values()) {
            if (hasRoom(each.getFirst()))
                return each.getFirst();
        }
        return null;
    }

    /** Counts the memory of frames that have stopped arriving. Safe on any thread. */
    void addStalled(long bytes) {
        stalledBytes.addAndGet(bytes);
    }

    /** Returns whether frames wait while stalled ones have a large part of the memory. Safe on any thread. */
    boolean isCloggedByStalled() {
        return hasWaiting && stalledBytes.get() > limitBytes / STALLED_ONE_IN;
    }
}

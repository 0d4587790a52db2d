package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.net.memory.FrameReservation;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.Framer;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * One connection's part of the {@link FrameMemory}: the frame that is arriving, and those whose records are not written
 * yet. Frames within the first buffer, which every connection may have, need no reservation, so a small request is read
 * however full the memory is. Owned by the connection's shard.
 */
final class ConnectionMemory {
    /** A complete frame and its memory. */
    final class ReceivedFrame {
        private final int length;
        private final @Nullable FrameReservation reservation;
        private @Nullable ByteBuf bytes;

        private ReceivedFrame(ByteBuf bytes, @Nullable FrameReservation reservation) {
            this.bytes = bytes;
            this.reservation = reservation;
            length = bytes.readableBytes();
        }

        int length() {
            return length;
        }

        /** Returns whether other connections may wait for its memory. Safe on any thread. */
        boolean isReserved() {
            return reservation != null;
        }

        /** Frees it, unless that was done before. */
        void release() {
            if (bytes == null)
                return;
            bytes.release();
            bytes = null;
            if (reservation != null)
                reservation.release();
            boolean wasFull = isFull();
            keptBytes -= length;
            if (wasFull && !isFull())
                connection.regulateSoon();
        }
    }

    private final ClientConnection connection;
    private final FrameReceiver receiver;
    private final FrameMemory memory;
    private final Clock clock;

    /** The reservation for the receiver's next frame. */
    private @Nullable FrameReservation next;

    /** The bytes of the complete frames. */
    private long keptBytes;

    /** When the next frame began to arrive; 0 if there is none, or the broker does not read. */
    private long partialSinceNanos;
    private long slowUntilMs = Long.MIN_VALUE;
    private boolean isWriter;

    /** As of the last reserved frame, so that only the release of a frame can end a pause. */
    private boolean isMemoryScarce;

    /** Whether the next frame may still be demoted. Until then it is checked for its pace, and later for stalls. */
    private boolean isPresumedFast;
    private Shard.@Nullable Timer check;

    ConnectionMemory(ClientConnection connection, FrameReceiver receiver, ListenerContext context) {
        this.connection = connection;
        this.receiver = receiver;
        memory = context.memory().frames();
        clock = context.clock();
    }

    /**
     * Requests the memory for the next frame if it needs any, and returns {@link #mayRead}.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if its length is invalid
     */
    boolean reserveNext() {
        if (next == null && !isFull()) {
            boolean isWrite = receiver.nextApiKey() == ApiKeys.PRODUCE.id;
            isWriter |= isWrite;
            if (needsReservation(isWrite))
                reserve(isWrite);
        }
        return mayRead();
    }

    /** A connection that was slow is not tried again with each frame, since only few frames can be suspended. */
    private void reserve(boolean isWrite) {
        boolean isSlow = slowUntilMs != Long.MIN_VALUE && clock.monotonicMs() < slowUntilMs
                && !connection.isBroker();
        isPresumedFast = !isSlow && !connection.isBroker();
        next = memory.reserve(connection.shard().host(), connection.shard(),
                isSlow ? FrameMemory.SLOW_SENDERS : connection.identity().user(), receiver.nextLength(),
                isWrite, connection::regulate);
    }

    /** Other requests than writes free their frames once they are decoded, and those of brokers must never wait. */
    private boolean needsReservation(boolean isWrite) {
        if (receiver.hasFrame())
            return isWrite && keptBytes + receiver.nextLength() > FrameReceiver.FIRST_BUFFER_BYTES;
        return receiver.partialBytes() >= FrameReceiver.FIRST_BUFFER_BYTES
                && (isWrite || !connection.isBroker());
    }

    /** Returns whether there is memory to read the next frame, and to handle it. */
    boolean mayRead() {
        return next == null ? !isFull() : next.isGranted();
    }

    private boolean isFull() {
        return keptBytes >= (isMemoryScarce ? NetLimits.MAX_UNWRITTEN_BYTES_IF_SCARCE
                : NetLimits.MAX_UNWRITTEN_BYTES);
    }

    /** Returns whether the next frame has a reservation, or waits for it. */
    boolean isAmidFrame() {
        return next != null;
    }

    /** Returns whether the client has sent any Produce request. */
    boolean isWriter() {
        return isWriter;
    }

    /** Takes ownership of the next frame, which is complete now. */
    ReceivedFrame take(ByteBuf frame) {
        ReceivedFrame taken = new ReceivedFrame(frame, next);
        if (next != null) {
            isMemoryScarce = next.isMemoryScarce();
            next.setStalled(false);
            if (!isPresumedFast && check != null) {
                check.cancel();
                check = null;
            }
            // Its next frame will probably wait too, with its beginning in memory that no reservation covers.
            if (next.hasWaited())
                receiver.shrinkFirstBuffer();
        }
        next = null;
        partialSinceNanos = 0;
        keptBytes += taken.length;
        return taken;
    }

    // ---- frames that arrive slowly

    /** Called when no further frame can be handled now. */
    void awaitRest() {
        if (receiver.partialBytes() == 0)
            partialSinceNanos = 0;
        else if (partialSinceNanos == 0)
            partialSinceNanos = clock.monotonicNanos();
        if (next != null && next.isGranted()) {
            receiver.expect(Math.min(next.bytes(), FrameMemory.MAX_ORDINARY_BYTES));
            scheduleCheck(next);
        }
    }

    private void scheduleCheck(FrameReservation watched) {
        if (check != null)
            return;
        int receivedBytes = receiver.partialBytes();
        check = connection.shard().schedule(
                isPresumedFast ? NetLimits.PACE_CHECK_MS : NetLimits.PARTIAL_GRACE_MS,
                () -> checkProgress(watched, receiver.partialBytes() - receivedBytes));
    }

    private void checkProgress(FrameReservation watched, int arrivedBytes) {
        check = null;
        if (watched.equals(next)) {
            if (isPresumedFast)
                checkPace(watched, arrivedBytes);
            else
                checkStall(watched, arrivedBytes);
        }
        if (next != null && next.isGranted())
            scheduleCheck(next);
    }

    private void checkPace(FrameReservation frame, int arrivedBytes) {
        if (arrivedBytes >= Framer.PREFIX_BYTES + frame.bytes() - receiver.partialBytes())
            return;
        isPresumedFast = false;
        frame.demote(receiver.trim());
        connection.regulate();
    }

    private void checkStall(FrameReservation frame, int arrivedBytes) {
        slowUntilMs = clock.monotonicMs() + NetLimits.SLOW_SENDER_MS;
        frame.setStalled(arrivedBytes < NetLimits.MIN_PROGRESS_BYTES);
        if (frame.isInTheWay())
            connection.close(CloseReason.SLOW_FRAME,
                    receiver.partialBytes() + " bytes of a request, and request memory is low");
    }

    /** Returns how long the incomplete frame has been arriving; 0 if there is none. */
    long partialAgeMs(long nowNanos) {
        return partialSinceNanos == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - partialSinceNanos);
    }

    /** Resets the age of the incomplete frame: a client is not slow while the broker does not read. */
    void resetPartialAge() {
        partialSinceNanos = 0;
    }

    /** Gives up the next frame, since the connection has closed. */
    void end() {
        if (next != null)
            next.release();
        next = null;
    }
}

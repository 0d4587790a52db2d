package io.tidemark.broker.api.records;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a shard that are not ready for the gate: they wait for their log, or for the result of another thread.
 * The gate cannot hold them. It belongs to an open log, it would stop the other producers of their connection, and at
 * a deadline it would free memory that the other thread still reads.
 *
 * <p>The writes of one producer and partition form a line. Their waits overlap, but they continue in the order of
 * their arrival, and a write keeps its place if it must wait again. Each {@code await} method returns whether the
 * write may go on at once. The memory for requests bounds the lines. Owned by the shard.
 */
final class WaitingWrites {
    /** A line with this many writes is full. */
    static final int MAX_WAITING = 10_000;

    /** How often the lines look for logs that have opened, and for results that a full shard has failed to receive. */
    static final int POLL_MS = 20;

    private static final long NO_DEADLINE = Long.MAX_VALUE;

    /** Producers without idempotence have the same id, and so share a line. */
    record Source(TopicIdPartition partition, long producerId) {}

    interface Write {
        Source source();

        /** Returns until when it may wait for its log, by the monotonic clock. */
        long deadlineMs();

        void proceed();

        /** Refuses it, since its log has not opened in time. */
        void expire();
    }

    private record Waiting(Write write, BooleanSupplier isOver, long deadlineMs) {}

    private final Shard shard;
    private final Clock clock;
    /** Invariant: a line is empty only while its first write is being resumed. */
    private final Map<Source, Deque<Waiting>> lines = new LinkedHashMap<>();
    /** The write that has just left the front of its line, while it passes its next stages. */
    private @Nullable Write resumed;
    private boolean isPolling;

    WaitingWrites(Shard shard, Clock clock) {
        this.shard = shard;
        this.clock = clock;
    }

    /** Returns whether a stage whose results may take long must refuse this write. */
    boolean isLineFull(Write write) {
        Deque<Waiting> line = lines.get(write.source());
        return line != null && line.size() >= MAX_WAITING;
    }

    /** Waits until a log is no longer being opened, or until the write's deadline. */
    boolean awaitLog(Write write, BooleanSupplier isOver) {
        return add(new Waiting(write, isOver, write.deadlineMs()));
    }

    /** Has no deadline, since the other thread reads the request's memory, which a refusal would free. */
    @SuppressWarnings("FutureReturnValueIgnored") // It fails only if the shard is full or closed.
    boolean awaitResult(Write write, CompletableFuture<?> result) {
        if (result.isDone())
            return true;
        Source source = write.source();
        result.thenRun(() -> shard.execute(() -> release(source)));
        return add(new Waiting(write, result::isDone, NO_DEADLINE));
    }

    /** Waits for the earlier writes of its line. */
    boolean awaitTurn(Write write) {
        return lines.isEmpty() || write.equals(resumed) || !lines.containsKey(write.source())
                || add(new Waiting(write, () -> true, NO_DEADLINE));
    }

    private boolean add(Waiting waiting) {
        Deque<Waiting> line = lines.computeIfAbsent(waiting.write.source(), _ -> new ArrayDeque<>());
        if (waiting.write.equals(resumed))
            line.addFirst(waiting);
        else
            line.addLast(waiting);
        schedulePoll();
        return false;
    }

    private void release(Source source) {
        Deque<Waiting> line = lines.get(source);
        if (line == null)
            return;
        while (!line.isEmpty() && line.element().isOver.getAsBoolean()) {
            resumed = line.remove().write;
            resumed.proceed();
            resumed = null;
        }
        if (line.isEmpty())
            lines.remove(source);
    }

    private void schedulePoll() {
        if (isPolling || lines.isEmpty())
            return;
        isPolling = true;
        shard.schedule(POLL_MS, this::poll);
    }

    private void poll() {
        isPolling = false;
        schedulePoll();
        long nowMs = clock.monotonicMs();
        List<Waiting> expired = new ArrayList<>();
        for (Deque<Waiting> line : lines.values())
            line.removeIf(each -> each.deadlineMs <= nowMs && expired.add(each));
        List.copyOf(lines.keySet()).forEach(this::release);
        expired.forEach(each -> each.write.expire());
    }
}

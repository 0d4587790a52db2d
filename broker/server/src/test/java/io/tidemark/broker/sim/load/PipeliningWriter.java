package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.ProduceFrames;
import io.tidemark.broker.sim.load.StoredBatches.Batch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A producer that sends one batch in each request, and sends it again after an error. Without idempotence it behaves as
 * librdkafka: it sends as many requests as its socket takes, and reconnects after a minute without a response. With it, as
 * Java's: it has five requests in flight, and reconnects after their timeout.
 */
final class PipeliningWriter implements WriterConnection.Writer {
    private static final int MAX_IDEMPOTENT_IN_FLIGHT = 5;
    private static final long SOCKET_TIMEOUT_MS = 60_000;
    private static final long RETRY_BACKOFF_MS = 100;
    private static final long TICK_MS = 20;

    /** @param order among the writer's batches */
    private record Outgoing(Batch batch, long order, int sequence) {}

    private record Sent(Outgoing outgoing, long atMs) {}

    final WriterLoad load;
    private final ClusterWorld world;
    private final List<StoredBatches> partitions;
    private final int number;
    private final SeededRandomness random;
    private final SimulatedShard shard;
    private final Map<Integer, WriterConnection> connections = new TreeMap<>();
    private final Map<WriterConnection, Deque<Sent>> unanswered = new LinkedHashMap<>();
    private final Queue<Outgoing> unsent = new PriorityQueue<>(Comparator.comparingLong(Outgoing::order));
    private final int[] sequences;
    private final List<Long> latenciesMs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long bytesPerSecond;

    /** The application's records that are in no batch yet. It blocks when those of a second are waiting. */
    private long queuedBytes;

    private long created;
    private long acknowledgedBytes;
    private long progressMs;
    private long retryMs;

    /** After an error, an idempotent writer sends one batch at a time until none is left, to keep their order. */
    private boolean isRetrying;

    /** @param number unique among the writers */
    PipeliningWriter(ClusterWorld world, List<StoredBatches> partitions, WriterLoad load, int number,
            SeededRandomness random) {
        this.world = world;
        this.partitions = partitions;
        this.load = load;
        this.number = number;
        this.random = random;
        sequences = new int[partitions.size()];
        bytesPerSecond = load.bytesPerSecond();
        shard = world.scheduler.shard("writer");
        progressMs = world.nowMs();
        shard.schedule(random.nextLong(TICK_MS), this::tick);
    }

    private void tick() {
        long limitMs = load.isIdempotent() ? load.timeoutMs() : SOCKET_TIMEOUT_MS;
        for (WriterConnection each : List.copyOf(connections.values())) {
            Sent oldest = sentOn(each).peek();
            if (oldest != null && world.nowMs() - oldest.atMs > limitMs)
                giveUp(each);
        }
        if (isIdle())
            progressMs = world.nowMs();
        queuedBytes = Math.min(queuedBytes + bytesPerSecond * TICK_MS / 1_000, bytesPerSecond);
        send();
        shard.schedule(TICK_MS, this::tick);
    }

    private void giveUp(WriterConnection connection) {
        connection.close();
        onClosed(connection, "no response in time");
    }

    /** Sends all unanswered batches again on new connections, as a client whose own timeout has expired. */
    void reconnect() {
        shard.execute(() -> List.copyOf(connections.values()).forEach(this::giveUp));
    }

    private Deque<Sent> sentOn(WriterConnection connection) {
        return unanswered.computeIfAbsent(connection, _ -> new ArrayDeque<>());
    }

    private int inFlight() {
        return unanswered.values().stream().mapToInt(Deque::size).sum();
    }

    private void send() {
        while (world.nowMs() >= retryMs
                && (!load.isIdempotent() || inFlight() < (isRetrying ? 1 : MAX_IDEMPOTENT_IN_FLIGHT))) {
            isRetrying &= !unsent.isEmpty();
            if (unsent.isEmpty() && queuedBytes > 0)
                unsent.add(create());
            int leader = unsent.isEmpty() ? -1 : unsent.element().batch.target().leader();
            if (leader < 0)
                return;
            WriterConnection connection = connections.computeIfAbsent(leader,
                    _ -> new WriterConnection(shard, world.clientHost, world.broker(leader).host, number,
                            this));
            if (!connection.isWritable())
                return;
            Outgoing next = unsent.remove();
            if (load.acks() != 0)
                sentOn(connection).add(new Sent(next, world.nowMs()));
            connection.send(frame(next));
        }
    }

    private Outgoing create() {
        int bytes = load.batchBytes() - random.nextInt(load.batchBytes() / 2);
        queuedBytes -= bytes;
        int index = random.nextInt(partitions.size());
        return new Outgoing(partitions.get(index).create(this, bytes, world.nowMs()), created++,
                sequences[index]++);
    }

    private ByteBuffer frame(Outgoing outgoing) {
        Batch batch = outgoing.batch;
        SimpleRecord only = new SimpleRecord(world.scheduler.clock().wallMs() + load.timestampShiftMs(),
                ByteBuffer.allocate(batch.bytes()).putInt(batch.number()).array());
        MemoryRecords records = load.isIdempotent()
                ? MemoryRecords.withIdempotentRecords(Compression.NONE, number, (short) 0, outgoing.sequence,
                        only)
                : MemoryRecords.withRecords(Compression.NONE, only);
        return ProduceFrames.request(batch.target().partition.id(), records.buffer(), load.acks(),
                load.timeoutMs());
    }

    @Override
    public void onRead(WriterConnection connection) {
        if (load.acks() == 0)
            progressMs = world.nowMs();
        send();
    }

    @Override
    public void onResponse(WriterConnection connection, PartitionProduceResponse response) {
        Outgoing answered = sentOn(connection).remove().outgoing;
        Batch batch = answered.batch;
        if (response.errorCode() == Errors.NONE.code()) {
            progressMs = world.nowMs();
            latenciesMs.add(progressMs - batch.createdMs());
            acknowledgedBytes += batch.bytes();
            batch.target().partition.history().acknowledged(response.baseOffset(), batch.number());
        } else {
            unsent.add(answered);
            failed(Errors.forCode(response.errorCode()) + " at " + world.nowMs() + " ms");
        }
        send();
    }

    @Override
    public void onClosed(WriterConnection connection, String reason) {
        sentOn(connection).forEach(each -> unsent.add(each.outgoing));
        unanswered.remove(connection);
        connections.values().remove(connection);
        failed(reason);
    }

    private void failed(String reason) {
        failures.add(reason);
        isRetrying = true;
        retryMs = world.nowMs() + RETRY_BACKOFF_MS;
    }

    void setRate(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
        queuedBytes = 0;
    }

    /** Creates no new batches. */
    void stop() {
        setRate(0);
    }

    boolean isIdle() {
        return unsent.isEmpty() && inFlight() == 0
                && connections.values().stream().allMatch(WriterConnection::isDrained);
    }

    /** Returns for how long it has waited without completing any batch. */
    long blockedMs() {
        return world.nowMs() - progressMs;
    }

    long acknowledgedBytes() {
        return acknowledgedBytes;
    }

    List<String> failures() {
        return failures;
    }

    double meanMs() {
        return latenciesMs.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    /** A batch that is still waiting counts too. */
    long p99Ms() {
        return latenciesMs.isEmpty() ? blockedMs()
                : Math.max(blockedMs(),
                        latenciesMs.stream().sorted().toList().get(latenciesMs.size() * 99 / 100));
    }

    @Override
    public String toString() {
        return "writer " + number + " with " + load;
    }
}

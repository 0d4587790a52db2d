package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.load.StoredBatches.Batch;
import io.tidemark.broker.sim.load.WriterConnection.Reply;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * A producer's connection to one leader, with librdkafka's defaults: it is not idempotent, sends one batch in each
 * request, and sends as many requests as its socket takes. It sends a batch again after an error. If a response is
 * overdue, it reconnects and sends all unanswered batches again.
 */
final class PipeliningWriter implements ConnectionEvents {
    private static final int SOCKET_BYTES = 256 << 10;
    private static final long SOCKET_TIMEOUT_MS = 60_000;
    private static final long RETRY_BACKOFF_MS = 100;
    private static final long TICK_MS = 20;

    /** What it tries to send. */
    record Load(int acks, int batchBytes, long bytesPerSecond) {}

    private record Sent(Batch batch, long atMs) {}

    private final ClusterWorld world;
    private final List<StoredBatches> partitions;
    private final Load load;
    private final SeededRandomness random;
    private final SimulatedShard shard;
    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private final Deque<Batch> retries = new ArrayDeque<>();
    private final List<Long> latenciesMs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private SimulatedConnection connection;
    private long unreadBytes;

    /** The application's records that are in no batch yet. It blocks when those of a second are waiting. */
    private long queuedBytes;
    private long progressMs;
    private boolean isStopped;

    /** @param partitions of one leader */
    PipeliningWriter(ClusterWorld world, List<StoredBatches> partitions, Load load, SeededRandomness random) {
        this.world = world;
        this.partitions = partitions;
        this.load = load;
        this.random = random;
        shard = world.scheduler.shard("writer");
        progressMs = world.nowMs();
        connection = connect();
        shard.schedule(random.nextLong(TICK_MS), this::tick);
    }

    private SimulatedConnection connect() {
        return world.clientHost.connect(shard, partitions.getFirst().leader.host, WriterConnection.PORT,
                this);
    }

    private void tick() {
        if (!unanswered.isEmpty() && world.nowMs() - unanswered.element().atMs > SOCKET_TIMEOUT_MS) {
            connection.close();
            onClosed("no response in time");
        }
        if (isIdle())
            progressMs = world.nowMs();
        queuedBytes = Math.min(queuedBytes + load.bytesPerSecond * TICK_MS / 1_000, load.bytesPerSecond);
        send();
        shard.schedule(TICK_MS, this::tick);
    }

    private void send() {
        while (unreadBytes < SOCKET_BYTES && (!retries.isEmpty() || (queuedBytes > 0 && !isStopped))) {
            Batch batch = retries.isEmpty() ? create() : retries.remove();
            unreadBytes += batch.bytes();
            if (load.acks != 0)
                unanswered.add(new Sent(batch, world.nowMs()));
            connection.send(batch, batch.bytes());
        }
    }

    private Batch create() {
        int bytes = load.batchBytes - random.nextInt(load.batchBytes / 2);
        queuedBytes -= bytes;
        return partitions.get(random.nextInt(partitions.size())).create(bytes, load.acks, world.nowMs());
    }

    @Override
    public void onMessage(Object message) {
        switch ((Reply) message) {
            case Reply.Read(Batch batch) -> {
                unreadBytes -= batch.bytes();
                if (load.acks == 0)
                    progressMs = world.nowMs();
            }
            case Reply.Answered(Batch batch, Errors error) -> answered(batch, error);
        }
        send();
    }

    private void answered(Batch batch, Errors error) {
        unanswered.remove();
        if (error == Errors.NONE) {
            progressMs = world.nowMs();
            latenciesMs.add(progressMs - batch.createdMs());
        } else {
            failures.add(batch + ": " + error);
            shard.schedule(RETRY_BACKOFF_MS, () -> retries.add(batch));
        }
    }

    @Override
    public void onClosed(String reason) {
        failures.add(reason);
        unanswered.forEach(each -> retries.add(each.batch));
        unanswered.clear();
        unreadBytes = 0;
        connection = connect();
    }

    /** Creates no new batches. */
    void stop() {
        isStopped = true;
    }

    boolean isIdle() {
        return unreadBytes == 0 && unanswered.isEmpty() && retries.isEmpty();
    }

    /** Returns for how long it has waited without completing any batch. */
    long blockedMs() {
        return world.nowMs() - progressMs;
    }

    List<String> failures() {
        return failures;
    }

    double meanMs() {
        return latenciesMs.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    long p99Ms() {
        return latenciesMs.stream().sorted().toList().get(latenciesMs.size() * 99 / 100);
    }

    @Override
    public String toString() {
        return "a writer to broker " + partitions.getFirst().leader.id + " with " + load;
    }
}

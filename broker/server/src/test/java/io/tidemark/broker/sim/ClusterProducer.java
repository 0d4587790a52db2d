package io.tidemark.broker.sim;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent producer with acks=all that sends to one partition, with the rules of Kafka's: it has several batches
 * in flight. Once one has failed, it sends no new ones, and retries the failed ones one after the other, in their
 * order. It never gives up a batch, unless its retries have outlived the records.
 */
final class ClusterProducer {
    private static final int FIRST_PRODUCER_ID = 100;
    private static final int MAX_UNACKNOWLEDGED = 12;
    private static final int MAX_BATCHES_AT_ONCE = 4;
    private static final int MAX_PAUSE_MS = 120;
    private static final int MAX_BACKOFF_MS = 60;

    /** A batch from its creation to its acknowledgement. */
    private static final class Batch {
        private final int sequence;
        private final int[] values;
        private boolean isInFlight;
        private boolean wasSent;

        Batch(int sequence, int[] values) {
            this.sequence = sequence;
            this.values = values;
        }
    }

    final SimulatedPartition partition;
    private final int id;
    private final ClusterWorld world;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final Map<Integer, ProducerConnection> connections = new HashMap<>();

    /** The batches that are not acknowledged, by sequence number. */
    private final Deque<Batch> unacknowledged = new ArrayDeque<>();

    /** All values, in order. */
    private final List<Integer> values = new ArrayList<>();

    /** The number of first values that are all acknowledged. */
    private int acknowledged;
    private boolean isStopped;

    /**
     * Whether batches were deleted while it still retried them. As in Kafka, a replica that began after them
     * stores one again, which sets the sequence number back, or refuses it if it has later ones.
     */
    private boolean hasOutlivedItsRecords;
    private boolean hasGivenUp;

    /** The greatest offset at which a batch was acknowledged. */
    private long newestOffset;

    ClusterProducer(ClusterWorld world, int id, SimulatedPartition partition) {
        this.world = world;
        this.id = id;
        this.partition = partition;
        random = world.random.fork("producer " + id);
        shard = world.scheduler.shard("producer-" + id);
        shard.execute(this::next);
    }

    /** Creates no new batches; those that exist are still sent. */
    void stop() {
        isStopped = true;
    }

    /** Returns whether all batches are acknowledged. */
    boolean isIdle() {
        return unacknowledged.isEmpty();
    }

    private long producerId() {
        return (long) FIRST_PRODUCER_ID + id;
    }

    private void next() {
        for (int i = isStopped ? 0 : 1 + random.nextInt(MAX_BATCHES_AT_ONCE); i > 0
                && unacknowledged.size() < MAX_UNACKNOWLEDGED; i--)
            create();
        send();
        shard.schedule(random.nextInt(MAX_PAUSE_MS), this::next);
    }

    private void create() {
        Batch batch = new Batch(values.size(), world.nextValues(random));
        for (int value : batch.values)
            values.add(value);
        unacknowledged.add(batch);
    }

    // ---- sending

    private void send() {
        for (Batch next = nextToSend(); next != null; next = nextToSend()) {
            int to = partition.likelyLeader(world, random);
            ProducerConnection connection = to < 0 ? null : connection(to);
            if (connection == null || connection.isFull())
                return;
            send(next, connection);
        }
    }

    /** Returns the next batch that may be sent, or null. A failed one may only if all before it are acknowledged. */
    private @Nullable Batch nextToSend() {
        for (Batch each : unacknowledged) {
            if (!each.isInFlight)
                return !each.wasSent || each.equals(unacknowledged.getFirst()) ? each : null;
        }
        return null;
    }

    private ProducerConnection connection(int broker) {
        ProducerConnection known = connections.get(broker);
        if (known != null && !known.isOver())
            return known;
        ProducerConnection opened = new ProducerConnection(shard, world.clientHost,
                world.broker(broker).host);
        connections.put(broker, opened);
        return opened;
    }

    private void send(Batch batch, ProducerConnection connection) {
        batch.isInFlight = true;
        batch.wasSent = true;
        byte[][] records = records(batch.values, random);
        connection.send((incarnation, socket, callback) -> socket.produce(partition,
                Batches.idempotent(producerId(), (short) 0, batch.sequence, world.scheduler.clock().wallMs(),
                        records),
                ProduceRequest.ALL, result -> {
                    requireValid(batch, incarnation, result);
                    callback.accept(result);
                }), result -> completed(batch, result));
    }

    /** Returns records with these values, of random sizes. */
    static byte[][] records(int[] values, SeededRandomness random) {
        byte[][] records = new byte[values.length][];
        for (int i = 0; i < values.length; i++)
            records[i] = ByteBuffer.allocate(4 + random.nextInt(60)).putInt(0, values[i]).array();
        return records;
    }

    /**
     * Checks that a leader has everything that was acknowledged. A deposed leader that has not applied the new
     * metadata may lack some.
     */
    private void requireValid(Batch batch, ClusterBroker.Incarnation incarnation, ProduceResult result) {
        hasOutlivedItsRecords |= result.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                && batch.equals(unacknowledged.peekFirst())
                && wasDeleted(batch, result.logStartOffset());
        if (isFatal(batch, result.error()) && partition.isLedBy(incarnation))
            throw new AssertionError("producer " + producerId() + " at sequence " + batch.sequence
                    + ", where all before are acknowledged: " + result);
    }

    private boolean wasDeleted(Batch batch, long logStartOffset) {
        return !world.hasRemoteStorage()
                && partition.history().committed().headMap(logStartOffset).values().stream()
                        .anyMatch(each -> each.value() == batch.values[0]);
    }

    /** Returns whether a producer cannot repair an error by retrying in order. */
    private boolean isFatal(Batch batch, Errors error) {
        return switch (error) {
            case OUT_OF_ORDER_SEQUENCE_NUMBER ->
                batch.equals(unacknowledged.peekFirst()) && !hasOutlivedItsRecords;
            case INVALID_PRODUCER_EPOCH, CORRUPT_MESSAGE, INVALID_RECORD -> true;
            default -> false;
        };
    }

    private void completed(Batch batch, ProduceResult result) {
        batch.isInFlight = false;
        if (result.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && hasOutlivedItsRecords
                && batch.equals(unacknowledged.peekFirst())) {
            hasGivenUp = true;
            isStopped = true;
            unacknowledged.clear();
        }
        if (result.error() != Errors.NONE && result.error() != Errors.DUPLICATE_SEQUENCE_NUMBER) {
            shard.schedule(random.nextInt(MAX_BACKOFF_MS), this::send);
            return;
        }
        // The offset of an old duplicate is unknown.
        for (int i = 0; i < batch.values.length && result.baseOffset() >= 0; i++)
            partition.history().acknowledged(result.baseOffset() + i, batch.values[i]);
        hasOutlivedItsRecords |= result.baseOffset() >= 0 && result.baseOffset() < result.logStartOffset()
                && result.baseOffset() < newestOffset;
        newestOffset = Math.max(newestOffset, result.baseOffset());
        unacknowledged.remove(batch);
        acknowledged = Math.max(acknowledged, batch.sequence + batch.values.length);
        send();
    }

    // ---- the final state

    /**
     * Checks that its records are in the log once, in order and without a gap, up to the last acknowledged one. The
     * first ones may have been deleted.
     */
    void requireAllInOrder(List<History.ObservedRecord> log) {
        if (hasGivenUp)
            return;
        List<Integer> found = log.stream().filter(each -> each.producerId() == producerId())
                .map(History.ObservedRecord::value).toList();
        int from = found.isEmpty() ? acknowledged : values.indexOf(found.getFirst());
        int to = from + found.size();
        if (to < acknowledged || to > values.size() || !values.subList(from, to).equals(found))
            throw new AssertionError(producerId() + " sent " + values + ", of which " + acknowledged
                    + " were acknowledged, and there is " + found);
    }
}

package io.tidemark.testing.bench.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * The fetches of one consumer from one leader, in a fetch session as Kafka's consumer uses it. It reads until it has all
 * acknowledged records and no more are to come. Batches must have consecutive offsets and valid checksums.
 */
final class FetchStream implements RequestStream {
    private static final short VERSION = 17;
    private static final int MAX_WAIT_MS = 500;
    private static final int PARTITION_MAX_BYTES = 1 << 20;

    /** A response has room for this share of its partitions' limits. Kafka's 50 MiB would be too much for each stream. */
    private static final int FULL_PARTITIONS_ONE_IN = 4;

    /** Room for the fields of a response beside its records. */
    private static final int RESPONSE_OVERHEAD_BYTES = 64 << 10;

    private final Route route;
    private final int maxBytes;
    private final Uuid topicId;
    private final AcknowledgedRecords acknowledged;
    private final Map<Integer, Long> positions = new HashMap<>();

    /** The partitions whose positions the leader's session does not have. */
    private final Set<Integer> moved = new LinkedHashSet<>();
    private int sessionId;
    private int sessionEpoch;
    private boolean isInFlight;
    private long records;

    /** @param startOffsets where to begin in each partition; the first offset of a batch */
    FetchStream(InetSocketAddress leader, Uuid topicId, Map<Integer, Long> startOffsets,
            AcknowledgedRecords acknowledged) {
        maxBytes = PARTITION_MAX_BYTES * Math.ceilDiv(startOffsets.size(), FULL_PARTITIONS_ONE_IN);
        route = new Route(leader, ApiKeys.FETCH, VERSION, maxBytes + RESPONSE_OVERHEAD_BYTES);
        this.topicId = topicId;
        this.acknowledged = acknowledged;
        positions.putAll(startOffsets);
    }

    @Override
    public Route route() {
        return route;
    }

    @Override
    public @Nullable ByteBuffer next(long elapsedNanos) {
        if (isInFlight || isDone())
            return null;
        isInFlight = true;
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopicId(topicId);
        positions.forEach((partition, offset) -> {
            if (sessionEpoch == 0 || moved.contains(partition))
                topic.partitions().add(new FetchRequestData.FetchPartition().setPartition(partition)
                        .setFetchOffset(offset).setPartitionMaxBytes(PARTITION_MAX_BYTES));
        });
        moved.clear();
        return route.frame(
                new FetchRequestData().setMaxWaitMs(MAX_WAIT_MS).setMinBytes(1).setMaxBytes(maxBytes)
                        .setSessionId(sessionId).setSessionEpoch(sessionEpoch)
                        .setTopics(topic.partitions().isEmpty() ? List.of() : List.of(topic)),
                ByteBuffer::allocate);
    }

    @Override
    public void check(ApiMessage message) {
        FetchResponseData response = (FetchResponseData) message;
        RequestStream.requireSuccess(response.errorCode(), this);
        isInFlight = false;
        sessionId = response.sessionId();
        sessionEpoch = sessionId == 0 ? 0 : sessionEpoch + 1;
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                RequestStream.requireSuccess(partition.errorCode(), this);
                if (partition.records() instanceof MemoryRecords read)
                    read.batches().forEach(batch -> check(partition.partitionIndex(), batch));
            }
        }
    }

    private void check(int partition, RecordBatch batch) {
        batch.ensureValid();
        Long expected = positions.put(partition, batch.nextOffset());
        if (expected == null || batch.baseOffset() != expected)
            throw new IllegalStateException(this + " got offset " + batch.baseOffset() + " in partition "
                    + partition + ", expected " + expected);
        records += batch.nextOffset() - batch.baseOffset();
        moved.add(partition);
    }

    @Override
    public boolean isDone() {
        return acknowledged.isComplete() && positions.entrySet().stream()
                .allMatch(position -> position.getValue() == acknowledged.endOffset(position.getKey()));
    }

    @Override
    public long completed() {
        return records;
    }

    @Override
    public String toString() {
        return "Fetch of partitions " + positions.keySet() + " at " + route.node();
    }
}

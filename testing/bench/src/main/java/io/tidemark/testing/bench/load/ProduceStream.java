package io.tidemark.testing.bench.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** The requests of one producer to one leader. Each batch must be acknowledged, at an offset after the last one's. */
final class ProduceStream implements RequestStream {
    static final short VERSION = 13;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    /**
     * A stream's share of a load.
     *
     * @param index the stream's number among those of the load, from 0; paced streams send in this order
     * @param streams the number of streams
     */
    record Share(ProduceLoad load, int index, int streams) {}

    private final Route route;
    private final ProduceFrame frame;
    private final Share share;
    private final AcknowledgedRecords acknowledged;

    /** The lowest offset that the next batch may get, by partition. */
    private final Map<Integer, Long> nextOffsets = new HashMap<>();
    private long sent;
    private long answered;
    private boolean hasSentAll;
    private boolean isDone;

    ProduceStream(InetSocketAddress leader, Uuid topicId, Map<Integer, MemoryRecords> batches, Share share,
            AcknowledgedRecords acknowledged) {
        route = new Route(leader, ApiKeys.PRODUCE, VERSION, MAX_RESPONSE_BYTES);
        frame = new ProduceFrame(route, topicId, batches);
        this.share = share;
        this.acknowledged = acknowledged;
        batches.keySet().forEach(partition -> nextOffsets.put(partition, acknowledged.endOffset(partition)));
        acknowledged.producerStarted();
    }

    @Override
    public Route route() {
        return route;
    }

    @Override
    public @Nullable ByteBuffer next(long elapsedNanos) {
        ProduceLoad load = share.load();
        double elapsedS = elapsedNanos / 1e9;
        hasSentAll |= elapsedS >= load.maxSeconds()
                || (double) recordsOf(sent) * load.valueBytes() >= load.maxBytes() / share.streams();
        if (hasSentAll) {
            finishIfAnswered();
            return null;
        }
        double dueS = (sent * share.streams() + share.index()) / load.requestsPerS();
        if (sent - answered >= load.style().maxInFlight() || elapsedS < dueS)
            return null;
        sent++;
        return frame.next(System.currentTimeMillis());
    }

    private void finishIfAnswered() {
        if (isDone || answered < sent)
            return;
        isDone = true;
        acknowledged.producerFinished();
    }

    @Override
    public void check(ApiMessage response) {
        int batches = 0;
        for (var topic : ((ProduceResponseData) response).responses()) {
            for (var partition : topic.partitionResponses()) {
                check(partition);
                batches++;
            }
        }
        if (batches != nextOffsets.size())
            throw new IllegalStateException(this + " got a response for " + batches + " partitions");
        answered++;
    }

    private void check(ProduceResponseData.PartitionProduceResponse partition) {
        RequestStream.requireSuccess(partition.errorCode(), this);
        Long lowest = nextOffsets.put(partition.index(), partition.baseOffset() + frame.recordsPerBatch());
        if (lowest == null || partition.baseOffset() < lowest)
            throw new IllegalStateException(this + " got offset " + partition.baseOffset() + " in partition "
                    + partition.index() + ", expected at least " + lowest);
        acknowledged.add(partition.index(), frame.recordsPerBatch());
    }

    @Override
    public boolean isPaced() {
        return Double.isFinite(share.load().requestsPerS());
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public long completed() {
        return recordsOf(answered);
    }

    private long recordsOf(long requests) {
        return requests * nextOffsets.size() * frame.recordsPerBatch();
    }

    @Override
    public String toString() {
        return "Produce to partitions " + nextOffsets.keySet() + " at " + route.node();
    }
}

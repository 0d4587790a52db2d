package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.common.mirror.SourceTopic;
import java.util.Comparator;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchResponse;

/** The part of a check that reads the oldest records of the largest topics, to measure the rate of one connection. */
final class SourceSample {
    static final String OLD_FORMAT = "It uses a message format from before Kafka 0.11, which cannot be copied with its"
            + " offsets: exclude the topic, and copy it with MirrorMaker.";

    private static final int MAX_MS = 2_000;
    private static final int MAX_BYTES = 64 << 20;
    private static final int FETCH_BYTES = 4 << 20;

    /** Less than this would measure only the latency. */
    private static final int MIN_BYTES = 1 << 20;

    private record Chunk(int bytes, long nextOffset, boolean hasOldFormat) {}

    private final SyncRound round;
    private final long throttle;

    /** At most what the throttle permits in one second, and the rest of a batch. */
    private final long maxBytes;
    private final long beganMs;
    private long bytes;

    SourceSample(SyncRound round) {
        this.round = round;
        long limit = round.source().mirror().getMaxBytesPerSecond();
        throttle = limit > 0 ? limit : Long.MAX_VALUE;
        maxBytes = Math.min(MAX_BYTES, throttle);
        beganMs = round.here().nowMs();
    }

    /** Adds the rate to the report, which must have the topics' offsets. */
    void measure(MetadataResponseData metadata) {
        round.report().getTopicsList().stream()
                .sorted(Comparator.comparingLong(SourceTopic::getBytes).reversed())
                .forEach(topic -> metadata.topics().find(topic.getName()).partitions()
                        .forEach(each -> read(topic, each)));
        if (bytes >= Math.min(MIN_BYTES, maxBytes))
            round.report().setBytesPerSecond(Math.min(throttle, bytes * 1_000 / Math.max(1, elapsedMs())));
    }

    private long elapsedMs() {
        return round.here().nowMs() - beganMs;
    }

    private void read(SourceTopic topic, MetadataResponsePartition partition) {
        int number = partition.partitionIndex();
        long offset = topic.getLogStartOffsets(number);
        while (offset < topic.getHighWatermarks(number) && bytes < maxBytes && elapsedMs() < MAX_MS) {
            int wanted = (int) Math.min(FETCH_BYTES, maxBytes - bytes);
            OneOffFetch fetch = OneOffFetch.asConsumer(wanted, IsolationLevel.READ_UNCOMMITTED)
                    .add(new TopicPartition(topic.getName(), number), offset);
            Chunk chunk = round.source().await(
                    round.source().broker(partition.leaderId()).send(fetch.request(), SourceSample::chunk));
            bytes += chunk.bytes();
            if (chunk.hasOldFormat())
                round.findings().block("topic", topic.getName(), OLD_FORMAT);
            if (chunk.nextOffset() <= offset)
                return;
            offset = chunk.nextOffset();
        }
    }

    /** Reads only the headers of the batches. */
    private static Chunk chunk(ApiMessage response) {
        PartitionData result = OneOffFetch.onlyResult(response);
        Records records = result == null ? MemoryRecords.EMPTY : FetchResponse.recordsOrFail(result);
        long next = -1;
        for (RecordBatch batch : records.batches()) {
            if (batch.magic() < RecordBatch.MAGIC_VALUE_V2)
                return new Chunk(records.sizeInBytes(), -1, true);
            next = batch.nextOffset();
        }
        return new Chunk(records.sizeInBytes(), next, false);
    }
}

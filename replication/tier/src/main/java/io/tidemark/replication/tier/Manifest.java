package io.tidemark.replication.tier;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The object that lists the segments of a partition in the store:
 *
 * <pre>
 * {"format":1, "topic":"orders", "topicId":"...", "partition":0, "logStartOffset":0,
 *  "cleaned":{"endOffset":0, "firstTombstone":-1, "expiringBelow":0, "expiringSinceMs":0},
 *  "segments":[{"baseOffset":0, "endOffset":4711, "name":"...", "size":1073741824, "maxTimestampMs":1766400000000,
 *               "arrivalMs":1766400000012, "leaderEpochs":[{"epoch":3, "startOffset":0}], "hasProducers":true}]}
 * </pre>
 */
record Manifest(int format, String topic, String topicId, int partition, long logStartOffset,
        CleanedPart cleaned,
        List<Segment> segments) {
    /** Its greatest size: some 140,000 segments. */
    private static final int MAX_BYTES = 32 << 20;

    /** A segment; the fields are those of {@link RemoteSegment}. */
    record Segment(long baseOffset, long endOffset, String name, int size, long maxTimestampMs,
            @JsonSetter(nulls = Nulls.AS_EMPTY) long arrivalMs, List<Epoch> leaderEpochs,
            boolean hasProducers) {
        static Segment of(RemoteSegment from) {
            List<Epoch> epochs = from.leaderEpochs().stream()
                    .map(each -> new Epoch(each.leaderEpoch(), each.offset())).toList();
            return new Segment(from.baseOffset(), from.endOffset(), from.name(), from.size(),
                    from.maxTimestampMs(), from.arrivalMs(), epochs, from.hasProducers());
        }

        RemoteSegment decode() {
            List<OffsetAndEpoch> epochs = leaderEpochs.stream()
                    .map(each -> new OffsetAndEpoch(each.startOffset, each.epoch)).toList();
            return new RemoteSegment(baseOffset, endOffset, name, size, maxTimestampMs, arrivalMs, epochs,
                    hasProducers);
        }
    }

    /** A leader epoch, and its first offset in the segment. */
    record Epoch(int epoch, long startOffset) {}

    static void write(ObjectStore store, String name, TopicIdPartition partition, RemoteLog log)
            throws IOException {
        ByteBuffer bytes = JsonObject.encode(new Manifest(JsonObject.FORMAT, partition.topic(),
                partition.topicId().toString(), partition.partition(), log.startOffset(), log.cleaned(),
                log.segments().stream().map(Segment::of).toList()));
        if (bytes.remaining() > MAX_BYTES)
            throw new IOException(partition.topicPartition() + " has " + log.segmentCount()
                    + " segments there, more"
                    + " than a manifest can list: lower retention.ms or retention.bytes, and raise segment.bytes");
        store.put(name, Contents.of(bytes));
    }

    static RemoteLog read(ObjectStore store, String name) throws IOException {
        Manifest read = JsonObject.read(store, name, MAX_BYTES, Manifest.class);
        try {
            RemoteLog log = new RemoteLog(read.logStartOffset,
                    read.segments.stream().map(Segment::decode).toList(), read.cleaned);
            if (log.startOffset() > log.endOffset())
                throw new IllegalArgumentException("its log starts at offset " + log.startOffset()
                        + ", but its segments end at " + log.endOffset());
            return log;
        } catch (RuntimeException e) {
            throw JsonObject.damaged(name, e);
        }
    }
}

package io.tidemark.broker.rest.read;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.tidemark.broker.rest.call.RestError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/**
 * The id of an event in the stream of a topic: where to continue in each of its partitions. Its text is base64url of
 *
 * <pre>
 * topic tag (4 bytes) | first partition (varint) | count (varint) | offset + 2 (varint) for each partition
 * </pre>
 *
 * @param topicTag tells the topic from others, also from an earlier one of its name
 * @param offsets of consecutive partitions; {@link PartitionRequests#EARLIEST} for one that has not been read yet
 */
record TopicEventId(int topicTag, SortedMap<Integer, Long> offsets) {
    /** A request line or a header may have 8 KiB, here and in nginx, and the line also has the topic and parameters. */
    static final int MAX_CHARS = 7_000;
    private static final int MAX_VARINT_BYTES = 10;

    static int tagOf(Uuid topicId) {
        return (int) topicId.getLeastSignificantBits();
    }

    static TopicEventId parse(String text) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(Base64.getUrlDecoder().decode(text));
            TopicEventId id = new TopicEventId(in.readFixed32(), new TreeMap<>());
            int first = in.readUInt32();
            int count = Math.clamp(in.readUInt32(), 1, PartitionRange.MAX_PARTITIONS);
            for (int i = 0; i < count; i++)
                id.offsets.put(first + i, in.readUInt64() + PartitionRequests.EARLIEST);
            if (id.offsets.firstKey() >= 0 && id.text().equals(text) && id.offsets.values().stream()
                    .allMatch(each -> each >= 0 || each == PartitionRequests.EARLIEST))
                return id;
        } catch (IOException | IllegalArgumentException _) {
            // It gets the same error as an id with impossible numbers.
        }
        throw RestError.malformed("The last event id is not one that the stream of a topic has sent.");
    }

    String text() {
        byte[] bytes = new byte[MAX_VARINT_BYTES * (offsets.size() + 2)];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeFixed32NoTag(topicTag);
            out.writeUInt32NoTag(offsets.firstKey());
            out.writeUInt32NoTag(offsets.size());
            for (long each : offsets.values())
                out.writeUInt64NoTag(each - PartitionRequests.EARLIEST);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String text = Base64.getUrlEncoder().withoutPadding()
                .encodeToString(Arrays.copyOf(bytes, out.getTotalBytesWritten()));
        if (text.length() > MAX_CHARS)
            throw RestError.malformed("The offsets of these partitions do not fit into the id of an event."
                    + " Open several streams of up to 500 partitions, such as one with partitions=0-499.");
        return text;
    }

    /** Returns the offsets for a range. Those of later partitions are missing if they were added after this event. */
    SortedMap<Integer, Long> offsetsOf(PartitionRange range, Uuid topicId) {
        if (topicTag != tagOf(topicId))
            throw PartitionRequests.outOfRange("The last event id is of another topic, or of a deleted one.");
        if (range.first() < offsets.firstKey())
            throw RestError
                    .malformed("The last event id is of a stream without the partition " + range.first()
                            + "; repeat its parameter partitions.");
        SortedMap<Integer, Long> wanted = new TreeMap<>(offsets);
        wanted.keySet().removeIf(each -> each < range.first() || each > range.last());
        return wanted;
    }
}

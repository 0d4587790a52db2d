package io.tidemark.common.wire;

import io.netty.buffer.ByteBufUtil;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;

/** A response to Produce in a flexible version, without error messages or a new leader. */
enum PlainProduceResponse implements PlainFormat<ProduceResponseData> {
    FORMAT;

    private static final short FIRST_VERSION = 9;
    private static final short FIRST_WITH_IDS = 13;
    private static final short LAST_VERSION = 13;

    private static final int MAX_NAME_CHARS = 249;
    private static final int FIXED_BYTES = VARINT_BYTES + Integer.BYTES + 1;
    private static final int TOPIC_BYTES = UUID_BYTES + 2 * VARINT_BYTES + 1;
    private static final int PARTITION_BYTES = Integer.BYTES + Short.BYTES + 3 * Long.BYTES + 3;

    /** Has the defaults of the tagged fields; never changed. */
    private static final PartitionProduceResponse DEFAULTS = new PartitionProduceResponse();

    @Override
    public int maxBytes(ProduceResponseData response, short version) {
        if (version < FIRST_VERSION || version > LAST_VERSION || !response.nodeEndpoints().isEmpty()
                || PlainFormat.hasUnknownTags(response))
            return NOT_PLAIN;
        int bytes = FIXED_BYTES;
        for (TopicProduceResponse topic : response.responses()) {
            if (topic.name().length() > MAX_NAME_CHARS || PlainFormat.hasUnknownTags(topic))
                return NOT_PLAIN;
            for (int p = 0; p < topic.partitionResponses().size(); p++) {
                if (!isPlain(topic.partitionResponses().get(p)))
                    return NOT_PLAIN;
            }
            bytes += TOPIC_BYTES + ByteBufUtil.utf8Bytes(topic.name())
                    + topic.partitionResponses().size() * PARTITION_BYTES;
        }
        return bytes;
    }

    private static boolean isPlain(PartitionProduceResponse partition) {
        return partition.recordErrors().isEmpty() && partition.errorMessage() == null
                && partition.currentLeader().equals(DEFAULTS.currentLeader())
                && !PlainFormat.hasUnknownTags(partition);
    }

    @Override
    public void write(ProduceResponseData response, short version, ByteBufWritable out) {
        out.writeCompactLength(response.responses().size());
        for (TopicProduceResponse topic : response.responses()) {
            if (version >= FIRST_WITH_IDS)
                out.writeUuid(topic.topicId());
            else
                out.writeCompactString(topic.name());
            out.writeCompactLength(topic.partitionResponses().size());
            for (int p = 0; p < topic.partitionResponses().size(); p++)
                write(topic.partitionResponses().get(p), out);
            out.writeNoTags();
        }
        out.writeInt(response.throttleTimeMs());
        out.writeNoTags();
    }

    private static void write(PartitionProduceResponse partition, ByteBufWritable out) {
        out.writeInt(partition.index());
        out.writeShort(partition.errorCode());
        out.writeLong(partition.baseOffset());
        out.writeLong(partition.logAppendTimeMs());
        out.writeLong(partition.logStartOffset());
        out.writeCompactLength(0); // errors of records
        out.writeCompactLength(NULL_LENGTH); // error message
        out.writeNoTags();
    }
}

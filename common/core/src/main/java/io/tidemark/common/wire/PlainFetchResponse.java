package io.tidemark.common.wire;

import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A response to a fetch by topic ids, without a divergence, a new leader or aborted transactions. */
enum PlainFetchResponse implements PlainFormat<FetchResponseData> {
    FORMAT;

    private static final short FIRST_VERSION = 13;
    private static final short LAST_VERSION = 18;

    private static final int NODE_ENDPOINTS_TAG = 0;
    private static final int FIXED_BYTES = 2 * Integer.BYTES + Short.BYTES + VARINT_BYTES + 1;
    private static final int TOPIC_BYTES = UUID_BYTES + VARINT_BYTES + 1;
    private static final int PARTITION_BYTES = 2 * Integer.BYTES + Short.BYTES + 3 * Long.BYTES + VARINT_BYTES
            + 2;

    /** Has the defaults of the tagged fields; never changed. */
    private static final PartitionData DEFAULTS = new PartitionData();

    static boolean knows(short version) {
        return version >= FIRST_VERSION && version <= LAST_VERSION;
    }

    @Override
    public int maxBytes(FetchResponseData response, short version) {
        int bytes = PlainFormat.maxBytesOfUnknownTag(response, NODE_ENDPOINTS_TAG);
        if (bytes == NOT_PLAIN || !knows(version) || !response.nodeEndpoints().isEmpty())
            return NOT_PLAIN;
        for (int t = 0; t < response.responses().size(); t++) {
            FetchableTopicResponse topic = response.responses().get(t);
            if (PlainFormat.hasUnknownTags(topic))
                return NOT_PLAIN;
            for (int p = 0; p < topic.partitions().size(); p++) {
                if (!isPlain(topic.partitions().get(p)))
                    return NOT_PLAIN;
            }
            bytes += TOPIC_BYTES + topic.partitions().size() * PARTITION_BYTES;
        }
        return FIXED_BYTES + bytes;
    }

    private static boolean isPlain(PartitionData partition) {
        return partition.records() != null
                && (partition.abortedTransactions() == null || partition.abortedTransactions().isEmpty())
                && partition.divergingEpoch().equals(DEFAULTS.divergingEpoch())
                && partition.currentLeader().equals(DEFAULTS.currentLeader())
                && partition.snapshotId().equals(DEFAULTS.snapshotId())
                && !PlainFormat.hasUnknownTags(partition);
    }

    @Override
    public void write(FetchResponseData response, short version, ByteBufWritable out) {
        out.writeInt(response.throttleTimeMs());
        out.writeShort(response.errorCode());
        out.writeInt(response.sessionId());
        out.writeCompactLength(response.responses().size());
        for (int t = 0; t < response.responses().size(); t++)
            write(response.responses().get(t), out);
        out.writeUnsignedVarint(response.unknownTaggedFields().size());
        PlainFormat.writeUnknownTag(response, out);
    }

    private static void write(FetchableTopicResponse topic, ByteBufWritable out) {
        out.writeUuid(topic.topicId());
        out.writeCompactLength(topic.partitions().size());
        for (int p = 0; p < topic.partitions().size(); p++) {
            PartitionData partition = topic.partitions().get(p);
            out.writeInt(partition.partitionIndex());
            out.writeShort(partition.errorCode());
            out.writeLong(partition.highWatermark());
            out.writeLong(partition.lastStableOffset());
            out.writeLong(partition.logStartOffset());
            out.writeCompactLength(partition.abortedTransactions() == null ? NULL_LENGTH : 0);
            out.writeInt(partition.preferredReadReplica());
            out.writeCompactLength(partition.records().sizeInBytes());
            out.writeRecords(partition.records());
            out.writeNoTags();
        }
        out.writeNoTags();
    }

    /** Reads a response of a version that it {@link #knows}; returns false as soon as it turns out not to be plain. */
    static boolean read(ByteBufReadable in, RecentTags recent, PooledFetchResponse into) {
        into.setThrottleTimeMs(in.readInt()).setErrorCode(in.readShort()).setSessionId(in.readInt());
        for (int topics = in.readCompactLength(); topics > 0; topics--) {
            if (!readTopic(in, into))
                return false;
        }
        int tags = in.readUnsignedVarint();
        return tags == 0 || (tags == 1 && recent.read(in, into, NODE_ENDPOINTS_TAG));
    }

    private static boolean readTopic(ByteBufReadable in, PooledFetchResponse into) {
        FetchableTopicResponse topic = into.addTopic();
        topic.setTopicId(in.readUuid(topic.topicId()));
        for (int partitions = in.readCompactLength(); partitions > 0; partitions--) {
            if (!readPartition(in, into.addPartition(topic)))
                return false;
        }
        return in.readNoTags();
    }

    private static boolean readPartition(ByteBufReadable in, PartitionData into) {
        into.setPartitionIndex(in.readInt()).setErrorCode(in.readShort()).setHighWatermark(in.readLong())
                .setLastStableOffset(in.readLong()).setLogStartOffset(in.readLong());
        int aborted = in.readUnsignedVarint() - 1;
        if (aborted > 0)
            return false;
        into.setAbortedTransactions(aborted == NULL_LENGTH ? null : List.of())
                .setPreferredReadReplica(in.readInt());
        int bytes = in.readUnsignedVarint() - 1;
        into.setRecords(bytes == 0 ? MemoryRecords.EMPTY : in.readRecords(bytes));
        return in.readNoTags();
    }
}

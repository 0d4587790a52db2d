package io.tidemark.common.wire;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;

/** The fetch of a follower that forgets no partitions, and has verified its records. */
enum PlainFetchRequest implements PlainFormat<FetchRequestData> {
    FORMAT;

    static final short VERSION = 18;

    private static final int REPLICA_STATE_TAG = 1;
    private static final int REPLICA_STATE_BYTES = Integer.BYTES + Long.BYTES + 1;
    private static final int FIXED_BYTES = 5 * Integer.BYTES + VARINT_BYTES + REPLICA_STATE_BYTES + 6;
    private static final int TOPIC_BYTES = UUID_BYTES + VARINT_BYTES + 1;
    private static final int PARTITION_BYTES = 4 * Integer.BYTES + 2 * Long.BYTES + 1;

    @Override
    public int maxBytes(FetchRequestData request, short version) {
        int bytes = PlainFormat.maxBytesOfUnknownTag(request, REPLICA_STATE_TAG);
        if (bytes == NOT_PLAIN || version != VERSION || !isPlain(request))
            return NOT_PLAIN;
        for (int t = 0; t < request.topics().size(); t++) {
            FetchTopic topic = request.topics().get(t);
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

    private static boolean isPlain(FetchRequestData request) {
        return request.replicaState().replicaId() >= 0 && !PlainFormat.hasUnknownTags(request.replicaState())
                && request.replicaId() == -1 && request.clusterId() == null
                && request.forgottenTopicsData().isEmpty() && request.rackId().isEmpty();
    }

    private static boolean isPlain(FetchPartition partition) {
        return partition.highWatermark() == Long.MAX_VALUE
                && partition.replicaDirectoryId().equals(Uuid.ZERO_UUID)
                && !PlainFormat.hasUnknownTags(partition);
    }

    @Override
    public void write(FetchRequestData request, short version, ByteBufWritable out) {
        out.writeInt(request.maxWaitMs());
        out.writeInt(request.minBytes());
        out.writeInt(request.maxBytes());
        out.writeByte(request.isolationLevel());
        out.writeInt(request.sessionId());
        out.writeInt(request.sessionEpoch());
        out.writeCompactLength(request.topics().size());
        for (int t = 0; t < request.topics().size(); t++)
            write(request.topics().get(t), out);
        out.writeCompactLength(0); // forgotten topics
        out.writeCompactLength(0); // rack
        out.writeUnsignedVarint(1 + request.unknownTaggedFields().size());
        out.writeUnsignedVarint(REPLICA_STATE_TAG);
        out.writeUnsignedVarint(REPLICA_STATE_BYTES);
        out.writeInt(request.replicaState().replicaId());
        out.writeLong(request.replicaState().replicaEpoch());
        out.writeNoTags();
        PlainFormat.writeUnknownTag(request, out);
    }

    private static void write(FetchTopic topic, ByteBufWritable out) {
        out.writeUuid(topic.topicId());
        out.writeCompactLength(topic.partitions().size());
        for (int p = 0; p < topic.partitions().size(); p++) {
            FetchPartition partition = topic.partitions().get(p);
            out.writeInt(partition.partition());
            out.writeInt(partition.currentLeaderEpoch());
            out.writeLong(partition.fetchOffset());
            out.writeInt(partition.lastFetchedEpoch());
            out.writeLong(partition.logStartOffset());
            out.writeInt(partition.partitionMaxBytes());
            out.writeNoTags();
        }
        out.writeNoTags();
    }

    /** Reads a request of {@link #VERSION}; returns false as soon as it turns out not to be plain. */
    static boolean read(ByteBufReadable in, RecentTags recent, PooledFetchRequest into) {
        into.setMaxWaitMs(in.readInt()).setMinBytes(in.readInt()).setMaxBytes(in.readInt())
                .setIsolationLevel(in.readByte()).setSessionId(in.readInt()).setSessionEpoch(in.readInt());
        for (int topics = in.readCompactLength(); topics > 0; topics--) {
            if (!readTopic(in, into))
                return false;
        }
        boolean hasNoForgottenTopics = in.readCompactLength() == 0;
        boolean hasNoRack = hasNoForgottenTopics && in.readCompactLength() == 0;
        return hasNoRack && readTags(in, recent, into);
    }

    private static boolean readTopic(ByteBufReadable in, PooledFetchRequest into) {
        FetchTopic topic = into.addTopic();
        topic.setTopicId(in.readUuid(topic.topicId()));
        for (int partitions = in.readCompactLength(); partitions > 0; partitions--) {
            into.addPartition(topic).setPartition(in.readInt()).setCurrentLeaderEpoch(in.readInt())
                    .setFetchOffset(in.readLong()).setLastFetchedEpoch(in.readInt())
                    .setLogStartOffset(in.readLong()).setPartitionMaxBytes(in.readInt());
            if (!in.readNoTags())
                return false;
        }
        return in.readNoTags();
    }

    private static boolean readTags(ByteBufReadable in, RecentTags recent, PooledFetchRequest into) {
        int tags = in.readUnsignedVarint();
        if (tags == 0 || tags > 2 || in.readUnsignedVarint() != REPLICA_STATE_TAG
                || in.readUnsignedVarint() != REPLICA_STATE_BYTES)
            return false;
        into.replicaState().setReplicaId(in.readInt()).setReplicaEpoch(in.readLong());
        return in.readNoTags() && (tags == 1 || recent.read(in, into, REPLICA_STATE_TAG));
    }
}

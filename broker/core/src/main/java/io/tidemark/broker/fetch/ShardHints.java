package io.tidemark.broker.fetch;

import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field with which a leader tells a follower that a partition is on another shard than most of its session.
 * The follower may then fetch it over a connection of its own, which moves to that shard. The field is an int32 in a
 * partition of the response; a follower that does not know it skips it.
 */
public final class ShardHints {

    public static final int NONE = -1;

    /** The most hints in a response, well below the unknown fields that a follower accepts. Others follow with records. */
    static final int MAX_HINTS = 10_000;

    /** The number of the tagged field, far from those that Kafka may use. */
    private static final int TAG = 10_100;

    private ShardHints() {}

    /** Adds the hints to a response, if it is for a follower. */
    public static void addTo(FetchResponseData response, FetchRequestData request, FetchSession session) {
        ToIntFunction<FetchKey> outliers = request.replicaState().replicaId() < 0 ? null : session.outliers();
        if (outliers != null)
            addTo(response, outliers);
    }

    static void addTo(FetchResponseData response, ToIntFunction<FetchKey> outliers) {
        int hints = 0;
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData each : topic.partitions()) {
                int shard = outliers.applyAsInt(new FetchKey(topic.topicId(), "", each.partitionIndex()));
                if (shard != NONE && each.errorCode() == Errors.NONE.code() && ++hints <= MAX_HINTS)
                    set(each, shard);
            }
        }
    }

    public static void set(FetchResponseData.PartitionData partition, int shard) {
        partition.unknownTaggedFields()
                .add(new RawTaggedField(TAG, ByteBuffer.allocate(Integer.BYTES).putInt(shard).array()));
    }

    /** Returns the leader's shard for a partition, or {@link #NONE}. */
    public static int of(FetchResponseData.PartitionData partition) {
        for (int i = 0; i < partition.unknownTaggedFields().size(); i++) {
            RawTaggedField each = partition.unknownTaggedFields().get(i);
            if (each.tag() == TAG && each.size() == Integer.BYTES)
                return ByteBuffer.wrap(each.data()).getInt();
        }
        return NONE;
    }
}

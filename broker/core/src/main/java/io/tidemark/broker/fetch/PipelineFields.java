package io.tidemark.broker.fetch;

import io.tidemark.broker.fetch.FetchSession.SessionResult;
import io.tidemark.replication.fetch.ShardFetchSession;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field with which a follower and its leader pipeline fetches. In a request it is an int8: the number of
 * fetches in flight, from 1. In the response it has an int64 for each partition, in the response's order: where the
 * follower's log must end.
 *
 * <p>A follower of release 1.2.0 first sends the field empty, and pipelines only if it gets an empty one back.
 */
public final class PipelineFields {
    /** The number of the tagged field, far from those that Kafka may use. */
    private static final int TAG = 10_000;

    private static final byte[] EMPTY = {};

    private PipelineFields() {}

    // ---- the follower

    /** Marks a fetch as pipelined. */
    public static void setInFlight(FetchRequestData request, int fetches) {
        add(request, new byte[] {(byte) fetches});
    }

    /** Returns the offsets in the response to a pipelined fetch. */
    public static LongBuffer offsets(FetchResponseData response) {
        byte[] data = find(response);
        return ByteBuffer.wrap(data == null ? EMPTY : data).asLongBuffer();
    }

    // ---- the leader

    /** Returns how many fetches were in flight with a follower's pipelined one, or 0 for any other fetch. */
    public static int inFlight(FetchRequestData request) {
        byte[] data = ofFollower(request);
        return data == null || data.length == 0 ? 0 : Math.clamp(data[0], 1, ShardFetchSession.MAX_IN_FLIGHT);
    }

    /** Adds the field to a response if its request has it, and returns the response. */
    public static FetchResponseData answer(FetchRequestData request, FetchResponseData response,
            List<SessionResult> results) {
        byte[] data = ofFollower(request);
        if (data != null)
            add(response, data.length == 0 ? EMPTY : encodeOffsets(response, results));
        return response;
    }

    private static byte[] encodeOffsets(FetchResponseData response, List<SessionResult> results) {
        Map<FetchKey, Long> offsets = HashMap.newHashMap(results.size());
        results.forEach(each -> offsets.put(each.key(), each.offset()));
        ByteBuffer data = ByteBuffer.allocate(Long.BYTES * results.size());
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData each : topic.partitions()) {
                FetchKey key = new FetchKey(topic.topicId(), "", each.partitionIndex());
                data.putLong(offsets.getOrDefault(key, -1L));
            }
        }
        return data.array();
    }

    private static byte @Nullable [] ofFollower(FetchRequestData request) {
        return request.replicaState().replicaId() < 0 ? null : find(request);
    }

    private static void add(Message message, byte[] data) {
        message.unknownTaggedFields().add(new RawTaggedField(TAG, data));
    }

    private static byte @Nullable [] find(Message message) {
        for (RawTaggedField each : message.unknownTaggedFields()) {
            if (each.tag() == TAG)
                return each.data();
        }
        return null;
    }
}

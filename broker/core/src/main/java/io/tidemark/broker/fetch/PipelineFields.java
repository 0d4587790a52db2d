package io.tidemark.broker.fetch;

import io.tidemark.broker.fetch.FetchSession.SessionResult;
import io.tidemark.replication.fetch.ShardFetchSession;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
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

    private static final RawTaggedField EMPTY = new RawTaggedField(TAG, new byte[0]);

    /** The field of a request for each number of fetches in flight. */
    private static final List<RawTaggedField> IN_FLIGHT = IntStream.rangeClosed(0, Byte.MAX_VALUE)
            .mapToObj(fetches -> new RawTaggedField(TAG, new byte[] {(byte) fetches})).toList();

    private static final VarHandle INT64 = MethodHandles.byteArrayViewVarHandle(long[].class,
            ByteOrder.BIG_ENDIAN);

    private PipelineFields() {}

    // ---- the follower

    /** Marks a fetch as pipelined. */
    public static void setInFlight(FetchRequestData request, int fetches) {
        request.unknownTaggedFields().add(IN_FLIGHT.get(fetches));
    }

    /** Returns the offset of a partition by its place in the response to a pipelined fetch, or -1 if it has none. */
    public static long offset(FetchResponseData response, int place) {
        byte[] data = find(response);
        return data == null || place >= data.length / Long.BYTES ? -1
                : (long) INT64.get(data, place * Long.BYTES);
    }

    // ---- the leader

    /** Returns how many fetches were in flight with a follower's pipelined one, or 0 for any other fetch. */
    public static int inFlight(FetchRequestData request) {
        byte[] data = ofFollower(request);
        return data == null || data.length == 0 ? 0 : Math.clamp(data[0], 1, ShardFetchSession.MAX_IN_FLIGHT);
    }

    /**
     * Adds the field to a response if its request has it, and returns the response.
     *
     * @param results those of the response's partitions, in the same order
     */
    public static FetchResponseData answer(FetchRequestData request, FetchResponseData response,
            List<SessionResult> results) {
        byte[] data = ofFollower(request);
        if (data != null)
            response.unknownTaggedFields()
                    .add(data.length == 0 || results.isEmpty() ? EMPTY : offsets(results));
        return response;
    }

    private static RawTaggedField offsets(List<SessionResult> results) {
        byte[] data = new byte[Long.BYTES * results.size()];
        for (int i = 0; i < results.size(); i++)
            INT64.set(data, i * Long.BYTES, results.get(i).offset());
        return new RawTaggedField(TAG, data);
    }

    private static byte @Nullable [] ofFollower(FetchRequestData request) {
        return request.replicaState().replicaId() < 0 ? null : find(request);
    }

    private static byte @Nullable [] find(Message message) {
        List<RawTaggedField> fields = message.unknownTaggedFields();
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).tag() == TAG)
                return fields.get(i).data();
        }
        return null;
    }
}

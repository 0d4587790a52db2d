package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.call.ForwardRequest;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request of Kafka's protocol that the node itself sends to the controllers, and its response.
 *
 * @param key its API key
 * @param version the version of request and response
 */
public record KafkaCall(ApiKeys key, short version) {
    static final KafkaCall REGISTRATION = new KafkaCall(ApiKeys.BROKER_REGISTRATION, (short) 4);
    static final KafkaCall HEARTBEAT = new KafkaCall(ApiKeys.BROKER_HEARTBEAT, (short) 1);

    /**
     * Used only for replicas in failed directories, for lost logs and for replicas that have moved; other directories
     * are not reported.
     */
    static final KafkaCall LOST_REPLICAS = new KafkaCall(ApiKeys.ASSIGN_REPLICAS_TO_DIRS, (short) 0);

    private static final BodyCodec CODEC = new BodyCodec(WireLimits.RESPONSES);

    /** Wraps a request for forwarding. */
    public ForwardRequest request(ApiMessage body) {
        return ForwardRequest.newBuilder()
                .setApiKey(key.id)
                .setApiVersion(version)
                .setBody(UnsafeByteOperations.unsafeWrap(BodyCodec.write(body, version)))
                .build();
    }

    /**
     * Parses the body of a response, which {@link ControllerClient#forward} returns.
     *
     * @throws MalformedFrame if it is not such a response
     */
    public <R extends ApiMessage> R response(ByteString body, Class<R> type) {
        return type.cast(CODEC.readResponse(key, version, body.asReadOnlyByteBuffer()));
    }
}

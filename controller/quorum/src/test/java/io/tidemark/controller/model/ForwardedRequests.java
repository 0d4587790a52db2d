package io.tidemark.controller.model;

import com.google.protobuf.ByteString;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.client.KafkaCall;
import java.util.function.BiConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Sends requests of Kafka's protocol to the active controller through a broker. */
final class ForwardedRequests {
    private static final int TIMEOUT_MS = 3_000;

    private ForwardedRequests() {}

    /**
     * Sends a request in its newest version, on the broker's shard.
     *
     * @param callback gets the response, or null and whether the request certainly had no effect
     */
    static <R extends ApiMessage> void send(ModelBroker.Incarnation broker, ApiKeys key, ApiMessage request,
            Class<R> type, BiConsumer<@Nullable R, CommandOutcomes.CommandResult> callback) {
        KafkaCall call = new KafkaCall(key, key.latestVersion());
        // With a client id, administrative requests are repeated.
        broker.client.forward(call.request(request).toBuilder().setClientId("").build(), TIMEOUT_MS,
                outcome -> {
                    switch (outcome) {
                        case Outcome.Answered<ByteString>(ByteString body) ->
                            callback.accept(call.response(body, type), CommandOutcomes.CommandResult.DONE);
                        case Outcome.Unknown<ByteString> _ ->
                            callback.accept(null, CommandOutcomes.CommandResult.UNKNOWN);
                        case Outcome.NotDone<ByteString> notDone -> {
                            if (!notDone.isRetriable())
                                throw new AssertionError(key + " was refused: " + notDone.reason());
                            callback.accept(null, CommandOutcomes.CommandResult.FAILED);
                        }
                    }
                });
    }
}

package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.text.Printable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the media type of a reply, and writes its body. */
final class RegistryReplies {

    static final String DEFAULT_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final Logger LOG = LoggerFactory.getLogger(RegistryReplies.class);
    /** Marks a reply that may lack the newest changes. */
    private static final String STALE_HEADER = "Tidemark-Stale";
    private static final List<String> TYPES = List.of(DEFAULT_TYPE, "application/vnd.schemaregistry+json",
            "application/json");
    private static final int OK = 200;
    private static final int MAX_MESSAGE_CHARS = 10_000;

    private RegistryReplies() {}

    /** Checks the media types of a call, and returns that of its reply. */
    static String negotiate(HttpCall call) {
        String sent = withoutParameters(call.headers().getOrDefault("content-type", DEFAULT_TYPE));
        if (!call.body().isEmpty() && !TYPES.contains(sent) && !sent.equals("application/octet-stream"))
            throw RegistryError.UNSUPPORTED_MEDIA_TYPE
                    .exception("The Content-Type must be one of " + TYPES + ".");
        List<String> accepted = Stream.of(call.headers().getOrDefault("accept", "").split(","))
                .map(RegistryReplies::withoutParameters).toList();
        return TYPES.stream().filter(accepted::contains).findFirst().orElseGet(() -> {
            if (Stream.of("", "*/*", "application/*").noneMatch(accepted::contains))
                throw RegistryError.NOT_ACCEPTABLE
                        .exception("The header Accept must permit one of " + TYPES + ".");
            return DEFAULT_TYPE;
        });
    }

    private static String withoutParameters(String mediaType) {
        return mediaType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    static HttpReply success(String type, JsonNode body, boolean isStale) {
        return new HttpReply(OK,
                isStale ? Map.of("Content-Type", type, STALE_HEADER, "true") : Map.of("Content-Type", type),
                ByteBuffer.wrap(body.isTextual() ? body.textValue().getBytes(StandardCharsets.UTF_8)
                        : RegistryJson.bytes(body)));
    }

    static HttpReply failure(String type, Throwable failure) {
        RegistryException error = asError(RegistryException.unwrap(failure));
        return error(type, error.error().status(), error.error().code(), String.valueOf(error.getMessage()));
    }

    private static RegistryException asError(Throwable failure) {
        if (failure instanceof RegistryException expected)
            return expected;
        if (failure instanceof InvalidSchemaException)
            return RegistryError.INVALID_SCHEMA.exception("Invalid schema: " + failure.getMessage());
        if (failure instanceof RejectedExecutionException)
            return RegistryError.OVERLOADED.exception("The registry is overloaded or stopping. Retry later.");
        LOG.error("Unexpected error in a request to the schema registry", failure);
        return RegistryError.INTERNAL.exception("Internal error; the node's log has the cause.");
    }

    static HttpReply error(String type, int status, int code, String message) {
        return new HttpReply(status, Map.of("Content-Type", type),
                ByteBuffer.wrap(RegistryJson.bytes(RegistryJson
                        .object().put("error_code", code)
                        .put("message", Printable.of(message, MAX_MESSAGE_CHARS)))));
    }

    static ArrayNode texts(Stream<?> values) {
        return values.map(Object::toString).collect(RegistryJson::array, ArrayNode::add, ArrayNode::addAll);
    }

    static ArrayNode numbers(Stream<Integer> values) {
        return values.collect(RegistryJson::array, ArrayNode::add, ArrayNode::addAll);
    }

    static ArrayNode objects(Stream<ObjectNode> values) {
        return RegistryJson.array().addAll(values.toList());
    }
}

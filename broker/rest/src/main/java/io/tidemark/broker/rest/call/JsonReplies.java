package io.tidemark.broker.rest.call;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the replies in JSON. */
public final class JsonReplies {
    public static final String JSON = "application/json";
    public static final int OK = 200;
    private static final String V2_JSON = "application/vnd.kafka.v2+json";
    private static final String CONTENT_TYPE = "Content-Type";

    /** Writes a value, or several, each on a line of its own. */
    @FunctionalInterface
    public interface JsonContent {
        void writeTo(JsonGenerator json) throws IOException;
    }

    private JsonReplies() {}

    public static HttpReply ok(JsonContent content) {
        return of(null, content);
    }

    /** Returns a reply with the status of a failure, or 200 without one. */
    public static HttpReply of(@Nullable RestError failure, JsonContent content) {
        return of(failure, bytes(content));
    }

    public static HttpReply of(@Nullable RestError failure, ByteBuffer body) {
        Map<String, String> headers = new HashMap<>(Map.of(CONTENT_TYPE, JSON, "Cache-Control", "no-store"));
        if (failure != null && failure.retryAfterMs() > 0)
            headers.put("Retry-After", Long.toString(Math.ceilDiv(failure.retryAfterMs(), 1_000)));
        return new HttpReply(failure == null ? OK : failure.status(), headers, body);
    }

    public static HttpReply failure(RestError error) {
        return of(error, json -> writeFailure(json, error));
    }

    public static void writeFailure(JsonGenerator json, RestError error) throws IOException {
        json.writeStartObject();
        writeError(json, error);
        json.writeEndObject();
    }

    /** Writes the fields of an error, if there is one. */
    public static void writeError(JsonGenerator json, @Nullable RestError error) throws IOException {
        if (error == null)
            return;
        json.writeNumberField("error_code", error.code());
        json.writeStringField("message", error.message());
    }

    /** Returns the error that stands for those of a call's parts: one in doubt, since a retry may repeat it, or the first. */
    public static @Nullable RestError summary(List<RestError> errors, int total, String parts) {
        return errors.stream().filter(RestError::isInDoubt).findFirst().or(() -> errors.stream().findFirst())
                .map(each -> total == 1 ? each
                        : each.at(errors.size() + " of " + total + " " + parts + " failed"))
                .orElse(null);
    }

    /** Returns a content, which ends with a line break. */
    public static ByteBuffer bytes(JsonContent content) {
        ByteArrayBuilder out = new ByteArrayBuilder();
        try (JsonGenerator json = SharedJson.STREAMS.createGenerator(out)) {
            json.setRootValueSeparator(null);
            content.writeTo(json);
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    /** Gives a reply the media type of Confluent's v2, if the client has asked for that. */
    public static HttpReply asAccepted(HttpReply reply, RequestHead request) {
        if (!request.headers().getOrDefault("accept", "").contains(V2_JSON)
                || !JSON.equals(reply.headers().get(CONTENT_TYPE)))
            return reply;
        Map<String, String> headers = new HashMap<>(reply.headers());
        headers.put(CONTENT_TYPE, V2_JSON);
        return reply.withHeaders(headers);
    }
}

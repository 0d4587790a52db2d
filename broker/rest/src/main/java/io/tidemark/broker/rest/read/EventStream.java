package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.ReplyStream;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The records of a partition as server-sent events. The id of each event is the offset at which to continue, so any node can
 * resume the stream. Used by one thread at a time.
 */
final class EventStream implements ReplyStream {
    static final String MEDIA_TYPE = "text/event-stream";
    /** Proxies close a connection that is silent for long. */
    private static final int HEARTBEAT_MS = 15_000;
    /** A stream ends after this time, so that its client logs in again. */
    private static final int MAX_AGE_MS = 300_000;
    private static final String RECONNECT = "retry: 500\n";
    private static final Map<String, String> HEADERS = Map.of("Content-Type", MEDIA_TYPE, "Cache-Control",
            "no-store", "X-Accel-Buffering", "no");

    private final PartitionReader reader;
    private final Clock clock;
    private final long endMs;
    private boolean hasFailed;

    private EventStream(PartitionReader reader, Clock clock) {
        this.reader = reader;
        this.clock = clock;
        endMs = clock.monotonicMs() + MAX_AGE_MS;
    }

    /** Reads the first page before the reply begins, so that a missing right or offset has its status. */
    static CompletableFuture<HttpReply> open(PartitionReader reader, Clock clock) {
        return reader.next(0, page -> json -> {
            json.writeRaw(RECONNECT);
            writeEvents(json, page);
        }).thenApply(first -> new HttpReply(JsonReplies.OK, HEADERS, first, new EventStream(reader, clock)));
    }

    /** Reports a temporary error as an event: after any other status than 200, an EventSource never connects again. */
    static HttpReply failedToOpen(Throwable failure) {
        RestError error = RestError.of(failure);
        if (!error.isTemporary())
            throw error;
        return new HttpReply(JsonReplies.OK, HEADERS, problem(error));
    }

    @Override
    public CompletableFuture<Optional<ByteBuffer>> next() {
        if (hasFailed || reader.isInterrupted() || clock.monotonicMs() >= endMs)
            return completedFuture(Optional.empty());
        return reader.next(HEARTBEAT_MS, page -> json -> writeEvents(json, page)).exceptionally(failure -> {
            hasFailed = true;
            return problem(RestError.of(failure));
        }).thenApply(Optional::of);
    }

    /** A page without records tells the position, or a client that began at the end would skip records when it resumes. */
    private static void writeEvents(JsonGenerator json, RecordPage page) throws IOException {
        if (page.records().isEmpty())
            json.writeRaw(
                    "event: position\nid: %1$d\ndata: {\"next_offset\":%1$d}\n".formatted(page.nextOffset()));
        String separator = "";
        for (FetchedRecord each : page.records()) {
            json.writeRaw(separator + "id: " + (each.offset() + 1) + "\ndata: ");
            page.writeRecord(json, each);
            json.writeRaw('\n');
            separator = "\n";
        }
    }

    private static ByteBuffer problem(RestError error) {
        return JsonReplies.bytes(json -> {
            json.writeRaw(error.retryAfterMs() > 0 ? "retry: " + error.retryAfterMs() + "\n" : RECONNECT);
            json.writeRaw("event: problem\ndata: ");
            JsonReplies.writeFailure(json, error);
            json.writeRaw('\n');
        });
    }
}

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
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The records of a partition or a topic as server-sent events. The id of each event has the offsets at which to continue, so
 * any node can resume the stream. Used by one thread at a time.
 */
final class EventStream implements ReplyStream {
    static final String MEDIA_TYPE = "text/event-stream";
    static final int RECONNECT_MS = 500;
    /** Proxies close a connection that is silent for long. */
    private static final int HEARTBEAT_MS = 15_000;
    /** A stream ends after this time, so that its client logs in again. */
    private static final int MAX_AGE_MS = 300_000;
    /** Pages grow from this size as the client takes them, so one that reads nothing costs little. */
    private static final int FIRST_PAGE_BYTES = 64 << 10;
    /** About what an event takes beside its id, key, value and headers. */
    private static final int EVENT_BYTES = 200;
    /** Without the charset, Python's requests decodes the events as ISO 8859-1. */
    private static final Map<String, String> HEADERS = Map.of("Content-Type", MEDIA_TYPE + "; charset=utf-8",
            "Cache-Control", "no-store", "X-Accel-Buffering", "no");

    private final PartitionReader reader;
    private final ReadOptions options;
    private final boolean isOfTopic;
    private final Clock clock;
    private final long endMs;
    private int pageBytes = FIRST_PAGE_BYTES;
    /** The length of the latest id. With many partitions, ids take more of a page than records do. */
    private int idChars;
    private boolean hasFailed;

    EventStream(PartitionReader reader, ReadOptions options, boolean isOfTopic, Clock clock) {
        this.reader = reader;
        this.options = options;
        this.isOfTopic = isOfTopic;
        this.clock = clock;
        endMs = clock.monotonicMs() + MAX_AGE_MS;
        idChars = isOfTopic ? TopicEventId.MAX_CHARS : 0;
    }

    /** Reads the first page before the reply begins, so that a missing right or offset has its status. */
    CompletableFuture<HttpReply> open() {
        return reader.next(nextPage(0), (json, page, offsets) -> {
            json.writeRaw("retry: " + RECONNECT_MS + "\n");
            writeEvents(json, page, offsets);
        }).thenApply(first -> new HttpReply(JsonReplies.OK, HEADERS, first, this));
    }

    /** Reports a temporary error as an event: after any other status than 200, an EventSource never connects again. */
    static HttpReply failedToOpen(RestError error, int reconnectMs) {
        return new HttpReply(JsonReplies.OK, HEADERS, problem(error, reconnectMs));
    }

    @Override
    public CompletableFuture<Optional<ByteBuffer>> next() {
        if (hasFailed || reader.isInterrupted() || clock.monotonicMs() >= endMs)
            return completedFuture(Optional.empty());
        return reader.next(nextPage(HEARTBEAT_MS), this::writeEvents).exceptionally(failure -> {
            hasFailed = true;
            return problem(RestError.of(failure), RECONNECT_MS);
        }).thenApply(Optional::of);
    }

    private ReadOptions nextPage(int timeoutMs) {
        int bytes = pageBytes;
        pageBytes = Math.min(2 * bytes, ReadOptions.MAX_BYTES);
        return options.within(bytes / (EVENT_BYTES + idChars), bytes, timeoutMs);
    }

    /** A page without records tells the position, or a client that began at the end would skip records when it resumes. */
    private void writeEvents(JsonGenerator json, RecordPage page, SortedMap<Integer, Long> offsets)
            throws IOException {
        if (page.records().isEmpty()) {
            page.progress().forEach((partition, progress) -> offsets.put(partition, progress.nextOffset()));
            json.writeRaw("event: position\nid: " + id(offsets) + "\ndata: ");
            writePosition(json, offsets);
            json.writeRaw('\n');
        }
        String separator = "";
        for (FetchedRecord each : page.records()) {
            offsets.put(each.partition(), each.offset() + 1);
            json.writeRaw(separator + "id: " + id(offsets) + "\ndata: ");
            page.writeRecord(json, each);
            json.writeRaw('\n');
            separator = "\n";
        }
    }

    private String id(SortedMap<Integer, Long> offsets) {
        String id = isOfTopic ? new TopicEventId(TopicEventId.tagOf(reader.topicId()), offsets).text()
                : offsets.firstEntry().getValue().toString();
        idChars = id.length();
        return id;
    }

    private void writePosition(JsonGenerator json, SortedMap<Integer, Long> offsets) throws IOException {
        json.writeStartObject();
        if (isOfTopic) {
            json.writeObjectFieldStart("next_offsets");
            for (Map.Entry<Integer, Long> each : offsets.entrySet()) {
                if (each.getValue() != PartitionRequests.EARLIEST)
                    json.writeNumberField(each.getKey().toString(), each.getValue());
            }
            json.writeEndObject();
        } else {
            json.writeNumberField("next_offset", offsets.firstEntry().getValue());
        }
        json.writeEndObject();
    }

    private static ByteBuffer problem(RestError error, int reconnectMs) {
        return JsonReplies.bytes(json -> {
            json.writeRaw(
                    "retry: " + Math.max(error.retryAfterMs(), reconnectMs) + "\nevent: problem\ndata: ");
            JsonReplies.writeFailure(json, error);
            json.writeRaw('\n');
        });
    }
}

package io.tidemark.cli.verify.history;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.common.port.SystemClock;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Writes the history of one process. Each line is in the file when a method returns, so that a process that is killed
 * leaves all that it did. Thread-safe.
 */
public final class HistoryWriter implements AutoCloseable {
    private final Writer out;
    private final JsonLines lines;
    private long operations;

    /** Creates the file, which must not exist yet. */
    public HistoryWriter(Path file) throws IOException {
        this(Files.newBufferedWriter(file, java.nio.file.StandardOpenOption.CREATE_NEW));
    }

    /** @param out is flushed after each line */
    public HistoryWriter(Writer out) {
        this.out = out;
        lines = new JsonLines(out);
    }

    /** Adds a client, before its first operation. */
    public synchronized void client(HistoryClient client) {
        write(json -> {
            json.writeStringField("client", client.name());
            json.writeNumberField("number", client.number());
            json.writeBooleanField("idempotent", client.isIdempotent());
            json.writeNumberField("acks", client.acks());
            json.writeBooleanField("committed", client.isReadCommitted());
            json.writeStringField("group", client.group());
        });
    }

    /**
     * Adds an operation that begins now; {@code steps} has what is known of it.
     *
     * @param detail what the operation does, for people; may be empty
     * @return the operation's number, for {@link #end}
     */
    public synchronized long begin(int client, OperationKind kind, String detail, List<OperationStep> steps) {
        long number = ++operations;
        write(json -> {
            json.writeNumberField("begin", number);
            json.writeNumberField("client", client);
            json.writeNumberField("at", SystemClock.INSTANCE.monotonicNanos());
            json.writeStringField("kind", kind.name().toLowerCase(Locale.ROOT));
            if (!detail.isEmpty())
                json.writeStringField("detail", detail);
            writeSteps(json, steps);
        });
        return number;
    }

    /**
     * Adds the end of an operation.
     *
     * @param error why it failed or is unknown, or an empty text
     * @param steps all of its steps with what is known of them now; they replace those of its beginning
     */
    public synchronized void end(long number, OperationResult result, String error,
            List<OperationStep> steps) {
        write(json -> {
            json.writeNumberField("end", number);
            json.writeNumberField("at", SystemClock.INSTANCE.monotonicNanos());
            json.writeStringField("result", result.name().toLowerCase(Locale.ROOT));
            if (!error.isEmpty())
                json.writeStringField("error", error);
            writeSteps(json, steps);
        });
    }

    private void write(JsonLines.Fields fields) {
        lines.line(fields);
        try {
            out.flush();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void writeSteps(JsonGenerator json, List<OperationStep> steps) throws IOException {
        json.writeArrayFieldStart("steps");
        for (OperationStep each : steps) {
            json.writeStartObject();
            String partition = each.topic() + "-" + each.partition();
            switch (each) {
                case OperationStep.Sent sent -> {
                    json.writeStringField("send", partition);
                    json.writeNumberField("value", sent.value());
                    if (sent.offset() != OperationStep.UNKNOWN_OFFSET)
                        json.writeNumberField("offset", sent.offset());
                }
                case OperationStep.Polled polled -> writePolled(json, partition, polled);
                case OperationStep.Position position -> {
                    json.writeStringField("position", partition);
                    json.writeNumberField("offset", position.offset());
                }
                case OperationStep.Topic topic -> {
                    json.writeStringField("topic", topic.topic());
                    json.writeNumberField("partitions", topic.partitions());
                }
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writePolled(JsonGenerator json, String partition, OperationStep.Polled polled)
            throws IOException {
        json.writeStringField("poll", partition);
        json.writeArrayFieldStart("records");
        for (OperationStep.ReadRecordValue each : polled.records()) {
            json.writeNumber(each.offset());
            json.writeNumber(each.value());
        }
        json.writeEndArray();
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}

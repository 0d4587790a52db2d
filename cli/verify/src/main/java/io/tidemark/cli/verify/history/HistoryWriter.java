package io.tidemark.cli.verify.history;

import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the history of one process. Each line is in the file when a method returns, so that a process that is killed
 * leaves all that it did. Thread-safe.
 */
public final class HistoryWriter implements AutoCloseable {
    private final Writer out;
    private final LongSupplier nanos;
    private final JsonLines lines;
    private long operations;

    /** Creates the file, which must not exist yet. */
    public HistoryWriter(Path file) throws IOException {
        this(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW));
    }

    /** @param out is flushed after each line */
    public HistoryWriter(Writer out) {
        this(out, SystemClock.INSTANCE::monotonicNanos);
    }

    /** @param nanos the monotonic time */
    public HistoryWriter(Writer out, LongSupplier nanos) {
        this.out = out;
        this.nanos = nanos;
        lines = new JsonLines(out);
    }

    /** Adds a client, before its first operation. */
    public synchronized void client(HistoryClient client) {
        record Line(String client, int number, boolean idempotent, int acks, boolean committed,
                String group) {}

        write(new Line(client.name(), client.number(), client.isIdempotent(), client.acks(),
                client.isReadCommitted(), client.group()));
    }

    /**
     * Adds an operation that begins now; {@code steps} has what is known of it.
     *
     * @param detail what the operation does, for people; may be empty
     * @return the operation's number, for {@link #end}
     */
    public synchronized long begin(int client, OperationKind kind, String detail, List<OperationStep> steps) {
        record Line(long begin, int client, long at, String kind, @OmitNull @Nullable String detail,
                List<Record> steps) {}

        write(new Line(++operations, client, nanos.getAsLong(),
                kind.name().toLowerCase(Locale.ROOT), detail.isEmpty() ? null : detail,
                steps.stream().map(HistoryWriter::json).toList()));
        return operations;
    }

    /**
     * Adds the end of an operation.
     *
     * @param error why it failed or is unknown, or an empty text
     * @param steps all of its steps with what is known of them now; they replace those of its beginning
     */
    public synchronized void end(long number, OperationResult result, String error,
            List<OperationStep> steps) {
        record Line(long end, long at, String result, @OmitNull @Nullable String error, List<Record> steps) {}

        write(new Line(number, nanos.getAsLong(), result.name().toLowerCase(Locale.ROOT),
                error.isEmpty() ? null : error, steps.stream().map(HistoryWriter::json).toList()));
    }

    private void write(Record line) {
        lines.write(line);
        try {
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Record json(OperationStep step) {
        record Send(String send, long value, @OmitNull @Nullable Long offset) {}
        record Poll(String poll, LongStream records) {}
        record Position(String position, long offset) {}
        record Topic(String topic, int partitions) {}

        String partition = step.topic() + "-" + step.partition();
        return switch (step) {
            case OperationStep.Sent sent -> new Send(partition, sent.value(),
                    sent.offset() == OperationStep.UNKNOWN_OFFSET ? null : (Long) sent.offset());
            case OperationStep.Polled polled -> new Poll(partition,
                    polled.records().stream()
                            .flatMapToLong(each -> LongStream.of(each.offset(), each.value())));
            case OperationStep.Position position -> new Position(partition, position.offset());
            case OperationStep.Topic topic -> new Topic(topic.topic(), topic.partitions());
        };
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}

package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.cli.verify.history.OperationStep.Topic;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A history in which a test decides what the server has done. Operations follow each other in the order of the calls.
 * All records are in the topic {@code t}.
 */
final class MadeUpHistory implements AutoCloseable {
    static final String TOPIC = "t";

    private final Path directory;
    private final HistoryWriter writer;
    private int clients;
    private long nanos;

    MadeUpHistory() {
        try {
            directory = Files.createTempDirectory("history");
            writer = new HistoryWriter(Files.newBufferedWriter(directory.resolve("a.jsonl")), () -> ++nanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a client with a name of its own. */
    HistoryClient client(boolean isIdempotent, int acks, boolean isReadCommitted, String group) {
        HistoryClient client = new HistoryClient("client-" + clients, clients++, isIdempotent, acks,
                isReadCommitted, group);
        writer.client(client);
        return client;
    }

    HistoryClient producer() {
        return client(true, -1, false, "");
    }

    /** Adds a client that runs transactions as a member of a group. */
    HistoryClient processor() {
        return client(true, -1, true, "g");
    }

    /** Adds a reader of committed records that chooses its partitions. */
    HistoryClient reader() {
        return client(false, 0, true, "");
    }

    HistoryClient uncommittedReader() {
        return client(false, 0, false, "");
    }

    /** Adds a member of the group {@code g} that has subscribed. */
    HistoryClient member() {
        HistoryClient member = client(false, 0, true, "g");
        ok(member, OperationKind.SUBSCRIBE);
        return member;
    }

    void elapse(Duration time) {
        nanos += time.toNanos();
    }

    long begin(HistoryClient client, OperationKind kind, OperationStep... steps) {
        return writer.begin(client.number(), kind, "", List.of(steps));
    }

    void end(long operation, OperationResult result, OperationStep... steps) {
        writer.end(operation, result, "", List.of(steps));
    }

    void run(HistoryClient client, OperationKind kind, OperationResult result, OperationStep... steps) {
        end(begin(client, kind, steps), result, steps);
    }

    void ok(HistoryClient client, OperationKind kind, OperationStep... steps) {
        run(client, kind, OperationResult.OK, steps);
    }

    /** Sends the records from 0 on, each at the offset of its number. */
    void sendAll(HistoryClient client, int partition, int count) {
        for (int i = 0; i < count; i++)
            ok(client, OperationKind.SEND, sent(client, i, partition, i));
    }

    void poll(HistoryClient client, OperationStep... steps) {
        ok(client, OperationKind.POLL, steps);
    }

    /** Returns the record of a client with a number; a negative offset is an unknown one. */
    static Sent sent(HistoryClient client, int number, int partition, long offset) {
        return new Sent(TOPIC, partition, value(client, number), offset);
    }

    static long value(HistoryClient client, int number) {
        return ((long) client.number() << HistoryClient.VALUE_BITS) + number;
    }

    /** Returns a read of records that were sent. */
    static Polled polled(Sent... records) {
        return new Polled(TOPIC, records[0].partition(), Stream.of(records)
                .map(each -> new ReadRecordValue(each.offset(), each.value())).toList());
    }

    /** Returns a read of the records that {@link #sendAll} has sent. */
    static Polled polled(HistoryClient sender, int partition, int... numbers) {
        List<ReadRecordValue> records = new ArrayList<>();
        for (int each : numbers)
            records.add(new ReadRecordValue(each, value(sender, each)));
        return new Polled(TOPIC, partition, records);
    }

    static Position position(int partition, long offset) {
        return new Position(TOPIC, partition, offset);
    }

    static Topic topic(String name) {
        return new Topic(name, 1);
    }

    CheckResult check() {
        try {
            return HistoryChecker.check(directory);
        } catch (CommandException e) {
            throw new AssertionError(e);
        }
    }

    /** Checks the history, and returns the rules that have found faults. */
    List<Rule> faults() {
        return check().findings().stream().filter(each -> each.faults() > 0).map(CheckResult.Finding::rule)
                .toList();
    }

    /** Checks the history, and returns the rules that have found something that is allowed. */
    List<Rule> allowed() {
        return check().findings().stream().filter(each -> each.allowed() > 0).map(CheckResult.Finding::rule)
                .toList();
    }

    @Override
    public void close() {
        try {
            writer.close();
            Files.delete(directory.resolve("a.jsonl"));
            Files.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

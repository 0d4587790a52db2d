package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.port.Clock;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Counts what was sent, or would be, and why other dead letters were skipped. With JSON it prints a line for each letter
 * at once. Owned by one thread.
 */
public final class RedriveReport {
    /** The most rows of each table; what hostile headers say can differ in every letter. */
    static final int MAX_ROWS = 50;

    /** Fewer dead letters are read in a moment. */
    private static final int MIN_PROGRESS = 2_000;

    private static final Row OTHERS = new Row("(others)", "");

    private final @Nullable JsonLines json;
    private final boolean dryRun;
    private final Consumer<String> progress;
    private final Clock clock;
    private final Map<Row, Count> sentRows = new LinkedHashMap<>();
    private final Map<Row, Count> skippedRows = new LinkedHashMap<>();
    private long read;
    private long sent;
    private long skipped;
    private long resumed;
    private long appended;
    private long needingAppend;

    /** What the letters of a row have in common: topic and reason, or the reason why they were skipped. */
    private record Row(String topic, String reason) {}

    private static final class Count {
        private final String first;
        private long letters;
        private long oldestMs = Long.MAX_VALUE;

        Count(String first) {
            this.first = first;
        }
    }

    /** Creates it; {@code json} is null for output for people. */
    public RedriveReport(@Nullable JsonLines json, boolean dryRun, Consumer<String> progress, Clock clock) {
        this.json = json;
        this.dryRun = dryRun;
        this.progress = progress;
        this.clock = clock;
    }

    /** The number of records that were sent, or would be. */
    public long sent() {
        return sent;
    }

    /** The number of dead letters that were skipped because of a problem. */
    public long skipped() {
        return skipped;
    }

    /** The number of sent records that were appended to their topics, or would be. */
    public long appended() {
        return appended;
    }

    void appended(int records) {
        appended += records;
    }

    /** The number of skipped dead letters whose records can only be appended. */
    public long needingAppend() {
        return needingAppend;
    }

    void needAppending(int records) {
        needingAppend += records;
    }

    /** Counts records whose letters an interrupted run has handled. */
    void resumed(long records) {
        resumed += records;
        sent += records;
    }

    /** Notes how many more dead letters were read. */
    void read(int count) {
        read += count;
        if (read >= MIN_PROGRESS)
            progress.accept(ConsoleText.count(read, "dead letter") + " read, " + ConsoleText.number(sent)
                    + (dryRun ? " to send" : " sent"));
    }

    void sent(List<RestoredRecord> records) {
        for (RestoredRecord each : records) {
            sent++;
            DeadLetter letter = each.letter();
            count(sentRows, new Row(letter.origin().partition().topic(), letter.reason()), letter.record());
            print(letter.record(), letter, null);
        }
    }

    void skipped(ConsumerRecord<byte[], byte[]> record, @Nullable DeadLetter letter, String why) {
        skipped++;
        count(skippedRows, new Row("", why), record);
        print(record, letter, why);
    }

    private static void count(Map<Row, Count> rows, Row row, ConsumerRecord<byte[], byte[]> record) {
        Row counted = rows.containsKey(row) || rows.size() < MAX_ROWS ? row : OTHERS;
        Count count = rows.computeIfAbsent(counted, _ -> new Count(place(record).toString()));
        count.letters++;
        count.oldestMs = Math.min(count.oldestMs, record.timestamp());
    }

    private static RecordPlace place(ConsumerRecord<byte[], byte[]> record) {
        return new RecordPlace(new TopicPartition(record.topic(), record.partition()), record.offset());
    }

    private void print(ConsumerRecord<byte[], byte[]> record, @Nullable DeadLetter letter,
            @Nullable String problem) {
        record Origin(@Inline PartitionJson partition, long offset, long deliveries, String reason) {}
        record Line(String deadLetter, long timestamp, @Inline @Nullable Origin origin,
                @Nullable String problem, boolean sent) {}
        if (json == null)
            return;
        Origin origin = letter == null ? null : new Origin(PartitionJson.of(letter.origin().partition()),
                letter.origin().offset(), letter.deliveries(), letter.reason());
        json.write(new Line(place(record).toString(), record.timestamp(), origin, problem,
                !dryRun && problem == null));
    }

    /** Prints the counts for people. */
    public void print(PrintWriter out) {
        if (sent > 0) {
            out.println((dryRun ? "This would send " : "Sent ") + ConsoleText.count(sent, "record") + ":");
            Table table = new Table("TOPIC", "RECORDS", "OLDEST", "REASON");
            sentRows.forEach((row, count) -> table.row(row.topic(), count.letters,
                    Wording.duration(Math.max(0, clock.wallMs() - count.oldestMs)), row.reason()));
            if (resumed > 0)
                table.row("(of an interrupted run)", resumed, "", "");
            table.print(out, "  ");
            out.println(appended == 0 ? "No other group or consumer gets them."
                    : (dryRun ? "This would append " : "Appended ") + ConsoleText.number(appended)
                            + " of them to their topics, where every group and consumer gets them again.");
        }
        if (!skippedRows.isEmpty()) {
            out.println("Skipped " + ConsoleText.count(skipped, "dead letter") + ":");
            Table table = new Table("LETTERS", "FIRST", "WHY");
            skippedRows.forEach((row, count) -> table.row(count.letters, count.first,
                    row.equals(OTHERS) ? row.topic() : row.reason()));
            table.print(out, "  ");
        }
    }
}

package io.tidemark.cli.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.wire.ScheduleHeaders;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Turns the records for a target into schedules. The command's thread calls it, but a shutdown hook may call {@link #howToCancel}. */
final class ScheduleEnvelope {
    private final String topic;
    private final int partitions;
    private final Header due;
    private final @Nullable String givenId;
    /** The other ids are this and the number of the record, so that one line names them all. */
    private final String idPrefix;
    private final AtomicLong count = new AtomicLong();

    ScheduleEnvelope(String topic, int partitions, Header due, @Nullable String givenId,
            Randomness randomness) {
        this.topic = topic;
        this.partitions = partitions;
        this.due = due;
        this.givenId = givenId;
        idPrefix = HexFormat.of().toHexDigits(randomness.nextLong()) + "-";
    }

    static Header header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    /** Returns the schedule of a record, without the record's timestamp: it gets that of its delivery. */
    ProducerRecord<byte[], byte[]> wrap(ProducerRecord<byte[], byte[]> record) throws MalformedLine {
        if (record.value() == null)
            throw new MalformedLine("is a tombstone, which cannot be scheduled");
        if (givenId != null && count.get() > 0)
            throw new MalformedLine("would replace the first record, since --schedule-id names one schedule");
        long number = count.incrementAndGet();
        byte[] id = Objects.requireNonNullElse(givenId, idPrefix + number).getBytes(UTF_8);
        ProducerRecord<byte[], byte[]> schedule = new ProducerRecord<>(topic,
                ScheduleTopics.partitionOf(id, partitions), id,
                record.value(), List.of(record.headers().toArray()));
        schedule.headers().add(due).add(header(ScheduleHeaders.TARGET_TOPIC, record.topic()))
                .add(ScheduleHeaders.TARGET_KEY, record.key());
        if (record.partition() != null)
            schedule.headers().add(header(ScheduleHeaders.TARGET_PARTITION, record.partition().toString()));
        return schedule;
    }

    /** Returns the command that cancels all schedules so far. Several ids are a range, which the shell expands. */
    String howToCancel() {
        String ids = givenId != null ? (givenId.startsWith("-") ? "-- " : "") + ShellWord.of(givenId)
                : idPrefix + (count.get() == 1 ? "1" : "{1.." + count.get() + "}");
        return "To cancel: tidemark schedules cancel " + topic + " " + ids;
    }
}

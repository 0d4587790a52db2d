package io.tidemark.broker.scheduler;

import static io.tidemark.common.wire.ScheduleHeaders.DELAY_MS;
import static io.tidemark.common.wire.ScheduleHeaders.EPOCH;
import static io.tidemark.common.wire.ScheduleHeaders.KEY;
import static io.tidemark.common.wire.ScheduleHeaders.OFFSET;
import static io.tidemark.common.wire.ScheduleHeaders.PREFIX;
import static io.tidemark.common.wire.ScheduleHeaders.TARGET_KEY;
import static io.tidemark.common.wire.ScheduleHeaders.TARGET_PARTITION;
import static io.tidemark.common.wire.ScheduleHeaders.TARGET_TOPIC;
import static io.tidemark.common.wire.ScheduleHeaders.TIMESTAMP;
import static io.tidemark.common.wire.ScheduleHeaders.TOPIC;

import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.common.wire.ScheduleOrigin;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * What the headers of a record ask for.
 *
 * @param dueMs in milliseconds since 1970
 * @param partition at the target, or {@link #BY_KEY}
 * @param key at the target
 */
record Schedule(ScheduleRecord record, long dueMs, String topic, int partition, @Nullable ByteBuffer key) {
    static final int BY_KEY = -1;
    static final int MAX_KEY_BYTES = 1_024;
    static final String OVERSIZED = "A schedule may have at most %d bytes and %d headers."
            .formatted(ScheduleRecord.MAX_BYTES, ScheduleRecord.MAX_HEADERS);

    /** In the year 5138. Today's time in milliseconds is greater, so that mistake is refused. */
    private static final long MAX_DUE_MS = 100_000_000_000_000L;
    /** The most that a record needs beside its key, value and headers. */
    private static final int RECORD_OVERHEAD_BYTES = 32;
    private static final int MAX_QUOTED_CHARS = 40;
    /** A number as any language prints it. Its digits are bounded, since arithmetic takes time for each. */
    private static final Pattern NUMBER = Pattern
            .compile("[+-]?([0-9]{1,40}(\\.[0-9]{0,60})?|\\.[0-9]{1,60})([eE][+-]?[0-9]{1,3})?");
    private static final Set<String> OF_PRODUCERS = Set.of(EPOCH, DELAY_MS, TARGET_TOPIC, TARGET_PARTITION,
            TARGET_KEY);
    /** These are ignored, so that an application can schedule a delivered record again with all its headers. */
    private static final Set<String> OF_DELIVERIES = Set.of(KEY, TOPIC, OFFSET, TIMESTAMP);

    /** A record is no valid schedule. The message is for its producer. */
    static final class MalformedSchedule extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedSchedule(String why) {
            super(why, null, false, false);
        }

        String why() {
            return String.valueOf(getMessage());
        }
    }

    /** Reads the headers of a record that is no tombstone. Only release 1.2.0 has stored delays, which count from timestamps. */
    static Schedule of(ScheduleRecord record) throws MalformedSchedule {
        return of(record, Math.max(0, record.timestampMs()));
    }

    /** As {@link #of(ScheduleRecord)}, with the time from which a delay counts. */
    static Schedule of(ScheduleRecord record, long startMs) throws MalformedSchedule {
        if (record.isOversized())
            throw new MalformedSchedule(OVERSIZED);
        if (record.key().remaining() > MAX_KEY_BYTES)
            throw new MalformedSchedule(
                    "The key of a schedule may have at most " + MAX_KEY_BYTES + " bytes.");
        Map<String, Header> own = ownHeaders(record);
        Header key = own.get(TARGET_KEY);
        return new Schedule(record, dueMs(record, own, startMs), topic(own.get(TARGET_TOPIC)),
                partition(own.get(TARGET_PARTITION)),
                key == null ? record.key() : key.value() == null ? null : ByteBuffer.wrap(key.value()));
    }

    /** Checks that a tombstone is meant as a cancellation. */
    static void requireCancellation(ScheduleRecord tombstone) throws MalformedSchedule {
        if (!ownHeaders(tombstone).isEmpty())
            throw new MalformedSchedule(
                    "A record without a value cancels the schedule of its key, and cannot be"
                            + " scheduled itself. Give it a value, or remove its scheduler headers.");
    }

    private static Map<String, Header> ownHeaders(ScheduleRecord record) throws MalformedSchedule {
        Map<String, Header> own = new HashMap<>();
        for (Header each : record.headers()) {
            String name = each.key();
            if (!name.startsWith(PREFIX) || OF_DELIVERIES.contains(name))
                continue;
            if (!OF_PRODUCERS.contains(name))
                throw new MalformedSchedule("The header %s is unknown. A schedule can have %s."
                        .formatted(quoted(name), String.join(", ", new TreeSet<>(OF_PRODUCERS))));
            if (own.put(name, each) != null)
                throw new MalformedSchedule("The record has the header " + name + " more than once.");
        }
        return own;
    }

    private static long dueMs(ScheduleRecord record, Map<String, Header> own, long startMs)
            throws MalformedSchedule {
        Header epoch = own.get(EPOCH);
        Header delay = own.get(DELAY_MS);
        if (epoch != null && delay == null)
            return milliseconds(epoch, 3, "seconds since 1970, such as 1800000000, and not milliseconds");
        if (epoch != null || delay == null)
            throw new MalformedSchedule(
                    "A schedule needs either the header " + EPOCH + " or " + DELAY_MS + ", and not both.");
        if (record.timestampMs() > MAX_DUE_MS)
            throw new MalformedSchedule(
                    DELAY_MS + " counts from the record's timestamp if that is in the future, and it is invalid.");
        return Math.min(MAX_DUE_MS - 1,
                startMs + milliseconds(delay, 0, "a number of milliseconds, of up to 14 digits"));
    }

    /** Rounds up, so that nothing is early. A negative time has passed, and so counts as 0. */
    private static long milliseconds(Header header, int placesToMs, String expected)
            throws MalformedSchedule {
        BigDecimal ms = number(header, expected).max(BigDecimal.ZERO).movePointRight(placesToMs).setScale(0,
                RoundingMode.CEILING);
        if (ms.compareTo(BigDecimal.valueOf(MAX_DUE_MS)) >= 0)
            throw notAs(header, expected);
        return ms.longValueExact();
    }

    private static String topic(@Nullable Header header) throws MalformedSchedule {
        if (header == null)
            throw new MalformedSchedule("A schedule needs the header " + TARGET_TOPIC + ".");
        String name = text(header);
        if (TopicNameChecks.isInvalid(name))
            throw notAs(header, "the name of a topic");
        return name;
    }

    private static int partition(@Nullable Header header) throws MalformedSchedule {
        if (header == null)
            return BY_KEY;
        String expected = "the number of a partition";
        BigDecimal number = number(header, expected);
        if (number.signum() < 0 || number.compareTo(BigDecimal.valueOf(number.intValue())) != 0)
            throw notAs(header, expected);
        return number.intValue();
    }

    private static BigDecimal number(Header header, String expected) throws MalformedSchedule {
        String text = text(header).strip();
        if (!NUMBER.matcher(text).matches())
            throw notAs(header, expected);
        return new BigDecimal(text);
    }

    private static String text(Header header) {
        return header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }

    private static MalformedSchedule notAs(Header header, String expected) {
        return new MalformedSchedule(
                "The header %s is %s, but must be text with %s.".formatted(header.key(), quoted(text(header)),
                        expected));
    }

    private static String quoted(String text) {
        String start = text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "...";
        return "'" + start.replaceAll("[^\\x20-\\x7e]", "?") + "'";
    }

    /** Returns its partition in a target with so many. Without a key there, that of the schedule selects one. */
    int partitionIn(int partitions) {
        return partition != BY_KEY ? partition : partitionOf(key == null ? record.key() : key, partitions);
    }

    /** Returns the partition that Kafka's Java producer selects for a key. */
    static int partitionOf(ByteBuffer key, int partitions) {
        return Utils.toPositive(Utils.murmur2(Utils.toArray(key))) % partitions;
    }

    /** Returns the record for the target. */
    SimpleRecord toDelivery(String source, long nowMs) {
        ScheduleOrigin origin = origin();
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(each -> each.key().startsWith(PREFIX));
        headers.add(new RecordHeader(KEY, Utils.toArray(record.key())));
        headers.add(new RecordHeader(TOPIC, Utils.utf8(source)));
        headers.add(new RecordHeader(OFFSET, Utils.utf8(Long.toString(origin.offset()))));
        headers.add(new RecordHeader(TIMESTAMP, Utils.utf8(Long.toString(origin.second()))));
        return new SimpleRecord(nowMs, key, record.value(), headers.toArray(Header[]::new));
    }

    /** Returns the same schedule for a later offset. */
    SimpleRecord toCopy() {
        return record.with(origin().noteIn(storedHeaders()));
    }

    /**
     * Returns the headers for the log. They have the due time in place of a delay, so that every later leader finds the
     * same, and only plain numbers, which release 1.2.0 reads too.
     */
    List<Header> storedHeaders() {
        return record.headers().stream().map(each -> switch (each.key()) {
            case EPOCH, DELAY_MS -> new RecordHeader(EPOCH,
                    Utils.utf8(BigDecimal.valueOf(dueMs, 3).stripTrailingZeros().toPlainString()));
            case TARGET_PARTITION ->
                new RecordHeader(TARGET_PARTITION, Utils.utf8(Integer.toString(partition)));
            default -> each;
        }).toList();
    }

    private ScheduleOrigin origin() {
        return ScheduleOrigin.of(record.offset(), record.timestampMs(), record.headers());
    }

    /** Returns the tombstone that ends this schedule. */
    SimpleRecord toClaim(long nowMs) {
        return new SimpleRecord(nowMs, record.key(), null);
    }

    /** Returns the most that a record takes in a batch. */
    static int sizeOf(SimpleRecord record) {
        return DefaultRecord.sizeInBytes(0, 0, record.key(), record.value(), record.headers())
                + RECORD_OVERHEAD_BYTES;
    }
}

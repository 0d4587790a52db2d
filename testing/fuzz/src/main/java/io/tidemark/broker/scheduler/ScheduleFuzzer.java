package io.tidemark.broker.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.search.BatchFuzzer;
import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.ScheduleHandling;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A producer's batch for a topic with schedules. Whatever passes the checks of a log can be replayed. If its headers are
 * accepted too, the replay agrees with Kafka's consumer, and each delivery has the value and fits its estimated size. The
 * input is a batch, or the names and values of one record's headers.
 */
public final class ScheduleFuzzer implements FuzzTarget {
    private static final List<CompressionType> CODECS = List.of(CompressionType.values());
    private static final List<String> NAMES = List.of(ScheduleHeaders.EPOCH, ScheduleHeaders.DELAY_MS,
            ScheduleHeaders.TARGET_TOPIC,
            ScheduleHeaders.TARGET_PARTITION, ScheduleHeaders.TARGET_KEY, ScheduleHeaders.KEY,
            ScheduleHeaders.PREFIX, "other", ScheduleHeaders.TOPIC, ScheduleHeaders.OFFSET,
            ScheduleHeaders.TIMESTAMP);
    private static final int MAX_HEADERS = 8;
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final byte[] KEY = "id".getBytes(UTF_8);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "schedules");
    private static final LogConfig COMPACTED = LogConfig.DEFAULT
            .with(new LogConfig.Acceptance(1 << 20, false, Long.MAX_VALUE, Long.MAX_VALUE,
                    new LogConfig.RecordRules(true, Integer.MAX_VALUE, null, null, ScheduleHandling.DELIVER),
                    false));

    @Override
    public List<byte[]> validInputs() {
        Header target = header(ScheduleHeaders.TARGET_TOPIC, "orders");
        ByteBuffer batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 1, 0,
                new SimpleRecord(NOW_MS, KEY, KEY,
                        new Header[] {target, header(ScheduleHeaders.EPOCH, "1800000000.5"),
                            header("other", "")}),
                new SimpleRecord(NOW_MS, KEY, null),
                new SimpleRecord(NOW_MS, KEY, KEY,
                        new Header[] {target, header(ScheduleHeaders.DELAY_MS, "60000"),
                            header(ScheduleHeaders.TARGET_PARTITION, "3"),
                            new RecordHeader(ScheduleHeaders.TARGET_KEY, null)}))
                .buffer();
        List<byte[]> inputs = new ArrayList<>(List.of(FuzzInput.of(1, 2, 0, "1800000000", 2, "orders"),
                FuzzInput.of(1, 4, 1, "500", 2, "orders", 3, "0", 4, "key")));
        for (int codec = 0; codec < CODECS.size(); codec++)
            inputs.add(FuzzInput.of(0, codec, batch));
        return inputs;
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        FuzzInput in = new FuzzInput(input);
        MemoryRecords sent = in.flag() ? withHeaders(in)
                : MemoryRecords.readableRecords(BatchFuzzer.repaired(in.choice(CODECS), in.rest()));
        if (!(BatchFrame.find(sent,
                ApiKeys.PRODUCE.latestVersion()) instanceof BatchValidation.Valid(ByteBuffer found)))
            return false;
        RecordChecks checks = RecordChecks.read(found, COMPACTED, NOW_MS, null);
        if (!checks.havePassed())
            return false;
        List<Long> dueTimes = new ArrayList<>();
        boolean isAccepted = new ScheduleBatch(PARTITION, found).check((_, record) -> {
            dueTimes.add(checked(record));
            return null;
        }).isEmpty();
        if (!(checks.finish() instanceof BatchValidation.Valid(ByteBuffer stored)))
            return false;
        List<LogChange> changes = new ArrayList<>();
        LogChange.parse(new RecordBatch().wrap(stored, stored.position()), Long.MIN_VALUE, changes);
        if (isAccepted)
            assertReplayed(stored, dueTimes, changes);
        return isAccepted;
    }

    private static MemoryRecords withHeaders(FuzzInput in) {
        Header[] headers = new Header[in.index(MAX_HEADERS)];
        Arrays.setAll(headers, _ -> header(in.choice(NAMES), in.text()));
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW_MS, KEY, KEY, headers));
    }

    /** Returns when the record is due. */
    private static long checked(ScheduleRecord record) throws Schedule.MalformedSchedule {
        if (record.isTombstone()) {
            Schedule.requireCancellation(record);
            return LogChange.NEVER;
        }
        Schedule schedule = Schedule.of(record);
        SimpleRecord delivery = schedule.toDelivery(PARTITION.topic(), NOW_MS);
        assertThat(schedule.dueMs()).isNotNegative();
        assertThat(schedule.partitionIn(3)).isNotNegative();
        assertThat(Topic.isValid(schedule.topic())).isTrue();
        assertThat(delivery.value()).isEqualTo(record.value());
        assertThat(Stream.of(delivery.headers()).map(Header::key)
                .filter(each -> each.startsWith(ScheduleHeaders.PREFIX)))
                .containsExactly(ScheduleHeaders.KEY, ScheduleHeaders.TOPIC, ScheduleHeaders.OFFSET,
                        ScheduleHeaders.TIMESTAMP);
        assertThat(MemoryRecords.withRecords(Compression.NONE, delivery).sizeInBytes())
                .isLessThanOrEqualTo(RecordBatch.HEADER_BYTES + Schedule.sizeOf(delivery));
        Schedule stored = Schedule.of(new ScheduleRecord(record.offset(), 0, record.key(), record.value(),
                schedule.storedHeaders(), record.bytes(), false));
        assertThat(stored.dueMs()).isEqualTo(schedule.dueMs());
        assertThat(stored.partition()).isEqualTo(schedule.partition());
        return schedule.dueMs();
    }

    private static void assertReplayed(ByteBuffer stored, List<Long> dueTimes, List<LogChange> changes) {
        int index = 0;
        for (Record consumed : MemoryRecords.readableRecords(stored).records()) {
            LogChange.KeyWritten written = (LogChange.KeyWritten) changes.get(index);
            assertThat(written.id()).isEqualTo(ScheduleId.of(consumed.key()));
            assertThat(written.offset()).isEqualTo(consumed.offset());
            assertThat(written.dueMs()).isEqualTo(dueTimes.get(index++));
            assertThat(written.dueMs() != LogChange.NEVER).isEqualTo(consumed.hasValue());
        }
        assertThat(changes).hasSize(index);
    }

    /** Each reader takes buffers of the block size that LZ4 declares, up to 4 MiB. */
    @Override
    public long maxAllocatedBytes() {
        return 64 << 20;
    }
}

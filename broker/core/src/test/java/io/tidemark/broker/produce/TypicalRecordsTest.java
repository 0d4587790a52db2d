package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.RecordBatch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TypicalRecordsTest {
    private static final int RECORDS = 12;
    private static final long MAX_DELTA_MS = 500_000;

    private record Rules(boolean keysNeeded, int maxRecordBytes, boolean isObserved) {}

    /** With a window of one byte, no record is read on the fast path. */
    @Test
    void fastPathFindsTheSameAsTheGeneralPath() {
        Random random = new Random(17);
        int whole = 0;
        for (int round = 0; round < 30_000; round++) {
            byte[] records = records(random);
            for (int damage = random.nextInt(3); damage > 0; damage--)
                records[random.nextInt(records.length)] ^= (byte) (1 << random.nextInt(8));
            Rules rules = new Rules(random.nextBoolean(), random.nextInt(9) == 0 ? 200 : 20_000,
                    random.nextInt(4) == 0);
            List<String> expected = read(records, 1, rules);
            assertThat(read(records, 16_384, rules)).as("round %d", round).isEqualTo(expected);
            assertThat(read(records, 11 + random.nextInt(200), rules)).as("round %d", round)
                    .isEqualTo(expected);
            if (expected.getLast().startsWith("end"))
                whole++;
        }
        assertThat(whole).isBetween(10_000, 29_000);
    }

    @Test
    void recordsWithHeadersAndLongOffsetsAreTypical() {
        SimpleRecord[] records = new SimpleRecord[10_000];
        RecordHeader[] headers = {new RecordHeader("trace", new byte[70]), new RecordHeader("", null)};
        for (int i = 0; i < records.length; i++)
            records[i] = new SimpleRecord(i, i % 2 == 0 ? null : new byte[i % 99], new byte[i % 101],
                    headers);
        ByteBuffer bytes = ByteBuffer.wrap(encoded(records));
        TypicalRecords typical = new TypicalRecords(0, 0, MAX_DELTA_MS, false, Long.MAX_VALUE, null);

        assertThat(typical.skip(bytes, 0, records.length)).isEqualTo(records.length);
        assertThat(bytes.hasRemaining()).isFalse();
        assertThat(typical.maxTimestampMs()).isEqualTo(records.length - 1);
    }

    private static byte[] records(Random random) {
        SimpleRecord[] records = new SimpleRecord[RECORDS];
        for (int i = 0; i < RECORDS; i++) {
            RecordHeader[] headers = new RecordHeader[random.nextInt(3) > 0 ? 0 : random.nextInt(3)];
            for (int h = 0; h < headers.length; h++)
                headers[h] = new RecordHeader("h".repeat(random.nextInt(3)), field(random));
            records[i] = new SimpleRecord(1_000_000 + random.nextInt(random.nextBoolean() ? 200 : 3_000_000),
                    field(random), field(random), headers);
        }
        return encoded(records);
    }

    private static byte @Nullable [] field(Random random) {
        int maxBytes = random.nextInt(300) == 0 ? 10_000 : random.nextInt(4) == 0 ? 130 : 4;
        return random.nextInt(4) == 0 ? null : new byte[random.nextInt(maxBytes)];
    }

    private static byte[] encoded(SimpleRecord[] records) {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, records).buffer();
        byte[] bytes = new byte[batch.remaining() - RecordBatch.HEADER_BYTES];
        batch.get(batch.position() + RecordBatch.HEADER_BYTES, bytes);
        return bytes;
    }

    /** Returns the observed fields, the records that are invalid or need a correction, and how the reading ended. */
    private static List<String> read(byte[] records, int windowBytes, Rules rules) {
        List<String> found = new ArrayList<>();
        FieldObserver observer = rules.isObserved() ? observer(found) : null;
        RecordScanner scanner = new RecordScanner(new ByteArrayInputStream(records), new byte[windowBytes],
                rules.maxRecordBytes(), 1 << 20);
        scanner.setObserver(observer);
        TypicalRecords typical = new TypicalRecords(0, -MAX_DELTA_MS, MAX_DELTA_MS, rules.keysNeeded(),
                rules.maxRecordBytes(), observer);
        long maxMs = RecordBatch.NO_TIMESTAMP;
        try {
            for (int i = scanner.skipTypical(typical, 0, RECORDS); i < RECORDS; i = scanner
                    .skipTypical(typical, i + 1, RECORDS)) {
                scanner.next(i);
                maxMs = Math.max(maxMs, scanner.timestampDelta());
                if (scanner.offsetDelta() != i || Math.abs(scanner.timestampDelta()) > MAX_DELTA_MS
                        || (rules.keysNeeded() && !scanner.hasKey()))
                    found.add("record " + i);
            }
            found.add("end " + scanner.bytes() + " " + Math.max(maxMs, typical.maxTimestampMs()));
        } catch (IOException malformed) {
            found.add(malformed.toString());
        }
        return found;
    }

    private static FieldObserver observer(List<String> found) {
        return new FieldObserver() {
            @Override
            public void field(Kind kind, ByteBuffer bytes, int at, long length) {
                found.add(kind + " " + length + " "
                        + bytes.slice(at, Math.clamp(length, 0, VISIBLE_BYTES)).hashCode());
            }

            @Override
            public void endRecord() {
                found.add("next");
            }
        };
    }
}

package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class RecordScannerTest {
    private static final int HEADER_BYTES = 61;
    private static final int RECORDS = 12;

    /** With a window of one byte, no record is read on the fast path. */
    @Test
    void fastPathReturnsTheSameAsTheGeneralPath() {
        Random random = new Random(17);
        int whole = 0;
        for (int round = 0; round < 30_000; round++) {
            byte[] records = records(random);
            for (int damage = random.nextInt(3); damage > 0; damage--)
                records[random.nextInt(records.length)] ^= (byte) (1 << random.nextInt(8));
            List<String> expected = read(
                    new RecordScanner(new ByteArrayInputStream(records), new byte[1], 5_000, 1 << 20));
            assertThat(read(
                    new RecordScanner(new ByteArrayInputStream(records), new byte[16_384], 5_000, 1 << 20)))
                    .as("round %d", round).isEqualTo(expected);
            if (expected.size() == RECORDS)
                whole++;
        }
        assertThat(whole).isBetween(10_000, 29_000);
    }

    private static byte[] records(Random random) {
        SimpleRecord[] records = new SimpleRecord[RECORDS];
        for (int i = 0; i < RECORDS; i++) {
            byte[] key = random.nextInt(3) == 0 ? null : new byte[random.nextInt(70)];
            byte[] value = random.nextInt(9) == 0 ? null
                    : new byte[random.nextInt(random.nextBoolean() ? 10 : 300)];
            RecordHeader[] headers = random.nextInt(5) > 0 ? new RecordHeader[0]
                    : new RecordHeader[] {new RecordHeader("h", "x".getBytes(StandardCharsets.UTF_8))};
            records[i] = new SimpleRecord(1_000_000 + random.nextInt(random.nextBoolean() ? 60 : 3_000_000),
                    key,
                    value, headers);
        }
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, records).buffer();
        byte[] bytes = new byte[batch.remaining() - HEADER_BYTES];
        batch.get(batch.position() + HEADER_BYTES, bytes);
        return bytes;
    }

    private static List<String> read(RecordScanner scanner) {
        List<String> found = new ArrayList<>();
        try {
            for (int i = 0; i < RECORDS; i++) {
                scanner.next(i);
                found.add(
                        scanner.timestampDelta() + " " + scanner.offsetDelta() + " " + scanner.hasKey() + " "
                                + scanner.bytes());
            }
        } catch (IOException malformed) {
            found.add("malformed");
        }
        return found;
    }
}

package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WriteDeadlinesTest {
    private static final long CLIENT_CLOCK_MS = 1_800_000_000_000L;
    private static final int BASE_TIMESTAMP_AT = 27;

    private final WriteDeadlines deadlines = new WriteDeadlines(WriteDeadlines.OLD_TIMEOUT_MS);

    @ParameterizedTest
    @ValueSource(ints = {WriteDeadlines.OLD_TIMEOUT_MS, WriteDeadlines.TIMEOUT_MS})
    void fullBufferDrainsWithinTheTimeoutEvenIfItsTimestampsShowNoLag(int timeoutMs) {
        WriteDeadlines replay = new WriteDeadlines(timeoutMs);
        long nowMs = 0;
        for (int i = 0; i < WriteDeadlines.BUFFER_BATCHES; i++)
            nowMs = replay.next(List.of(batch(nowMs, 100, 150)), nowMs);
        assertThat(nowMs).isBetween(timeoutMs * 3L / 4, timeoutMs * 9L / 10);
    }

    @ParameterizedTest
    @CsvSource({"1, 900000, 1, 10", "1000, 1000, 1, 620", "100, 100, 8, 80"})
    void requestWaitsForEachBatchThatItFrees(int records, int bytes, int batches, long ms) {
        long nowMs = deadlines.next(List.of(createdAt(0)), 0);
        assertThat(deadlines.next(Collections.nCopies(batches, batch(nowMs, records, bytes)), nowMs))
                .isEqualTo(nowMs + ms);
    }

    @Test
    void earlierSpeedPostponesADeadlineByNoMoreThanTheLongestWait() {
        for (int i = 0; i < 10_000; i++)
            assertThat(deadlines.next(List.of(createdAt(0)), 0)).isEqualTo(5_000);
    }

    @Test
    void writerBelowTheMinimumRateIsNotHeldBack() {
        deadlines.next(List.of(createdAt(0)), 0);
        assertThat(deadlines.next(List.of(createdAt(6_000)), 6_000)).isEqualTo(6_000);
    }

    @Test
    void clientWithoutALimitOnItsBufferFallsBehindByHalfOfItsTimeoutAtMost() {
        long nowMs = 0;
        long lagMs = 0;
        for (long createdMs = 0; createdMs < 60_000; createdMs++) {
            nowMs = deadlines.next(List.of(createdAt(createdMs)), Math.max(nowMs, createdMs));
            lagMs = Math.max(lagMs, nowMs - createdMs);
        }
        assertThat(lagMs).isEqualTo(WriteDeadlines.OLD_TIMEOUT_MS / 2);
    }

    @Test
    void replayOfOldRecordsIsNotHeldBackOnceItsTimestampsHaveGainedOnTheClock() {
        assertThat(deadlines.next(List.of(createdAt(-86_400_000)), 0)).isEqualTo(5_000);
        assertThat(deadlines.next(List.of(createdAt(-86_380_000)), 100)).isEqualTo(100);
    }

    @Test
    void oldestBatchCountsAndRecentOnesBehindItWaitOnlyForTheirTurn() {
        deadlines.next(List.of(createdAt(0)), 0);
        for (int i = 0; i < 10_000; i++)
            deadlines.next(List.of(createdAt(20_000)), 20_000);
        assertThat(deadlines.next(List.of(createdAt(20_000), createdAt(0)), 20_000)).isEqualTo(20_000);
        assertThat(deadlines.next(List.of(createdAt(20_000)), 20_000)).isEqualTo(20_010);
    }

    @Test
    void noTimestampLeadsToALongerWait() {
        for (long timestamp : List.of(Long.MIN_VALUE, Long.MAX_VALUE, -1L, 0L, Long.MAX_VALUE)) {
            ByteBuffer batch = createdAt(0).putLong(BASE_TIMESTAMP_AT, timestamp);
            assertThat(deadlines.next(List.of(batch), -1_000)).isBetween(-1_000L, 4_000L);
        }
    }

    private static ByteBuffer createdAt(long ms) {
        return batch(ms, 1, 100);
    }

    private static ByteBuffer batch(long createdMs, int records, int bytes) {
        SimpleRecord[] all = new SimpleRecord[records];
        Arrays.fill(all, new SimpleRecord(CLIENT_CLOCK_MS + createdMs, new byte[bytes]));
        return MemoryRecords.withRecords(Compression.NONE, all).buffer();
    }
}

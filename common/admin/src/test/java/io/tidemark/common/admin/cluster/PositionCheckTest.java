package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PositionCheckTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1698253000000 | for the time 2023-10-25T16:56:40Z write @1698253000000
            1698253000    | for the time 2023-10-25T16:56:40Z write @1698253000
            20260131      | for a date write 2026-01-31
            101           | stands for the end of each partition
            """)
    void anOffsetBeyondAllEndsIsRefusedWithTheFormThatWasProbablyMeant(long offset, String remedy) {
        assertThatThrownBy(() -> check(offset, 100, 100)).hasMessageContaining("orders-0, which is 100")
                .hasMessageEndingWith(remedy);
    }

    @Test
    void anOffsetOfOnePartitionDoesNotEmptyAShorterOne() {
        assertThatThrownBy(() -> check(50, 100, 20)).hasMessageContainingAll("orders-1, which is 20",
                "each partition has its own offsets");
    }

    @Test
    void theEndItselfPassesAndSoDoesAnEmptyPartitionBesideIt() {
        assertThatCode(() -> check(100, 100, 0)).doesNotThrowAnyException();
    }

    @Test
    void aTimeMayBeAheadOfTheClockOnlyByItsSkew() {
        assertThatCode(() -> LogOffsets.requirePast(1_030_000, 1_000_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> LogOffsets.requirePast(4_600_000, 1_000_000))
                .hasMessageContaining("is in the future");
    }

    private static void check(long offset, long firstEnd, long secondEnd) throws CommandException {
        LogOffsets.requireInLogs(Map.of(FIRST, offset, SECOND, offset), Map.of(FIRST, 0L, SECOND, 0L),
                Map.of(FIRST, firstEnd, SECOND, secondEnd));
    }
}

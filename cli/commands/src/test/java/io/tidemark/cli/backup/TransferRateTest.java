package io.tidemark.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.JobProgress;
import org.junit.jupiter.api.Test;

class TransferRateTest {
    private final TransferRate rate = new TransferRate();

    private String at(long seconds, String phase, long doneMb, long totalMb) {
        return rate.suffix(JobProgress.newBuilder().setPhase(phase).setDoneBytes(doneMb * 1_000_000)
                .setTotalBytes(totalMb * 1_000_000).build(), seconds * 1_000);
    }

    @Test
    void whatAnEarlierRunHasDoneDoesNotCountForTheRate() {
        assertThat(at(0, "Restoring", 0, 1_000) + at(1, "Restoring", 500, 1_000)).isEmpty();
        assertThat(at(3, "Restoring", 520, 1_000)).isEqualTo(", 10.0 MB/s, 48 s left");
    }

    @Test
    void theRateIsThatOfTheRecentPastAndOfOnePhase() {
        for (int second = 1; second < 1_000; second++)
            at(second, "Copying", Math.min(second, 900), 2_000);

        assertThat(at(1_000, "Copying", 900, 2_000)).isEqualTo(", 0 B/s");
        assertThat(at(1_001, "Copying the rest", 901, 0)).isEmpty();
        assertThat(at(1_002, "Copying the rest", 903, 0)).isEqualTo(", 2.00 MB/s");
    }
}

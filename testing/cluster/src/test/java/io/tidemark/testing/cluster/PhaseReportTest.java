package io.tidemark.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PhaseReportTest {
    private final List<String> lines = new ArrayList<>();
    private long seconds;
    private final PhaseReport report = new PhaseReport(lines::add, () -> TimeUnit.SECONDS.toNanos(seconds));

    private void pass(int duration) {
        for (int i = 0; i < duration; i++) {
            seconds++;
            report.remindIfSilent();
        }
    }

    @Test
    void aSilentPhaseIsRepeatedEveryTenSecondsWithItsAge() {
        pass(5);
        report.begin("reading");
        pass(25);

        assertThat(lines).containsExactly("  reading", "  still reading (10 s)", "  still reading (20 s)");
    }

    @Test
    void otherOutputPostponesTheReminder() {
        report.begin("injecting");
        pass(9);
        report.print("kill");
        pass(10);

        assertThat(lines).containsExactly("  injecting", "kill", "  still injecting (19 s)");
    }
}

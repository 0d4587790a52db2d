package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.port.Clock;
import io.tidemark.sim.SimulatedClock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimestampCheckTest {
    private static final long SECONDS = 1_700_000_000L;
    private static final long HOUR_MS = 3_600_000;

    private final Clock clock = new SimulatedClock();

    private TimestampCheck check(String policy, long retentionMs, boolean acceptsAny) {
        return new TimestampCheck(
                new ResourceSettings(Map.of("cleanup.policy", policy, "retention.ms", "" + retentionMs)),
                acceptsAny, clock);
    }

    @Test
    void anotherUnitIsRefusedUnlessItIsAskedFor() throws MalformedLine {
        assertThatThrownBy(() -> check("compact", -1, false).check(SECONDS))
                .hasMessageContaining("seems to be in seconds").hasMessageContaining("Write 1700000000000");
        assertThatThrownBy(() -> check("delete", -1, false).check(SECONDS * 1_000_000))
                .hasMessageContaining("microseconds");
        assertThat(check("delete", -1, true).check(SECONDS)).isEmpty();
    }

    @Test
    void recordsPastRetentionGetOneWarningAndATotal() throws MalformedLine {
        TimestampCheck check = check("compact,delete", HOUR_MS, true);
        long old = clock.wallMs() - HOUR_MS - 1;

        assertThat(check.check(old + 1)).isEmpty();
        assertThat(check.check(old).orElseThrow()).contains("the topic's retention of 60 min");
        assertThat(check.check(old)).isEmpty();
        assertThat(check.summary().orElseThrow()).startsWith("2 records are older");
        assertThat(check("compact", HOUR_MS, true).check(old)).isEmpty();
    }

    @Test
    void onlyARetentionThatIsKnownToGoByTimestampsGetsTheWarning() throws MalformedLine {
        assertThat(isWarned(Map.of())).isFalse();
        for (boolean isFromArrival : new boolean[] {true, false})
            assertThat(isWarned(Map.of("cleanup.policy", "delete", "retention.ms", "1000",
                    "retention.from.arrival.enable", "" + isFromArrival))).isEqualTo(!isFromArrival);
    }

    private boolean isWarned(Map<String, String> topic) throws MalformedLine {
        return new TimestampCheck(new ResourceSettings(topic), true, clock)
                .check(clock.wallMs() - 200 * HOUR_MS)
                .isPresent();
    }
}

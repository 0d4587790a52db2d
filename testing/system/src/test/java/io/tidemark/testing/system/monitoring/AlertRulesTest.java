package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.SystemCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the rules on invented series, for what takes minutes or needs a disk that fails. */
class AlertRulesTest {
    private static final Path TESTS = Path.of(System.getProperty("tidemark.root", "../.."), "testing/system",
            "src",
            "test",
            "prometheus", "alerts-test.yml");

    @Test
    void theRulesPassTheirTests() {
        assumeTrue(SystemCommand.failureOf(List.of("promtool", "--version")) == null,
                "needs promtool, as in Debian's package prometheus");
        assertThat(SystemCommand.failureOf(List.of("promtool", "test", "rules", TESTS.toString()))).isNull();
    }
}

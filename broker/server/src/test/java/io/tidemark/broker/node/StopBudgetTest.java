package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopBudgetTest {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));

    @ParameterizedTest
    @CsvSource({"deploy/docker-compose.yml, stop_grace_period: (\\d+)s",
        "deploy/helm/tidemark/values.yaml, terminationGracePeriodSeconds: (\\d+)",
        "deploy/app/src/main/dist/systemd/tidemark.service, TimeoutStopSec=(\\d+)s"})
    void noShippedFileKillsANodeWithinItsBudget(String file, String seconds) throws IOException {
        assertThat(Pattern.compile(seconds).matcher(Files.readString(ROOT.resolve(file))).results()
                .map(each -> TimeUnit.SECONDS.toMillis(Long.parseLong(each.group(1))))).isNotEmpty()
                .allSatisfy(graceMs -> assertThat(graceMs).isGreaterThan(StopBudget.TOTAL_MS));
    }

    @Test
    void theManualStatesTheTotal() throws IOException {
        assertThat(Files.readString(ROOT.resolve("docs/operations/nodes.md")))
                .contains("| in all | " + Duration.ofMillis(StopBudget.TOTAL_MS).toSeconds() + " s |");
    }

    @Test
    void theHandoverGetsWhatTheWaitForTheFollowersLeaves() {
        assertThat(StopBudget.handoverMs(0)).isEqualTo(StopBudget.SERVING_MS);
        assertThat(BacklogDrain.TIMEOUT_MS + StopBudget.handoverMs(BacklogDrain.TIMEOUT_MS))
                .isEqualTo(StopBudget.SERVING_MS);
        assertThat(StopBudget.handoverMs(StopBudget.SERVING_MS + 1)).isEqualTo(StopBudget.MIN_HANDOVER_MS);
    }
}

package io.tidemark.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ConfigurationPageTest {
    private static final Path PAGE = Path.of(System.getProperty("tidemark.root", "../.."), "docs",
            "reference", "configuration.md");

    @Test
    void theReferencePageSaysWhatTheDefinitionsSay() throws IOException {
        if (Boolean.getBoolean("regenerate"))
            ConfigurationPage.write(PAGE);
        assertThat(PAGE).exists();
        assertThat(Files.readString(PAGE)).as("%s is out of date; regenerate it with: "
                + "mvn -pl broker/server -am test -Dtest=ConfigurationPageTest -Dsurefire.failIfNoSpecifiedTests=false -Dregenerate=true",
                PAGE)
                .isEqualTo(ConfigurationPage.render());
    }

    @Test
    void everyChangedDefaultStandsInTheTableWithKafkasAndTheReason() {
        String page = ConfigurationPage.render();
        String table = page.substring(page.indexOf("## Defaults that differ"),
                page.indexOf("## Keys that Kafka's broker"));
        assertThat(table).contains("| `broker.session.timeout.ms` | 9000 | 1500",
                "| `log.dir` | /tmp/kafka-logs |",
                "| `min.insync.replicas` | 1 | half of the topic's replicas, rounded up |",
                "| `queued.max.request.bytes` | -1 (no bound) | 128MiB or ");
    }
}

package io.tidemark.testing.faults.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientProgressTest {
    @Test
    void earlierSuccessesAreReportedButAreNoProgress() throws InterruptedException {
        ClientProgress progress = new ClientProgress(List.of("java", "http"));
        progress.count("java");

        assertThat(progress).hasToString("http 0, java 1");
        assertThat(progress.awaitEach(Duration.ZERO)).containsExactly("http", "java");
    }
}

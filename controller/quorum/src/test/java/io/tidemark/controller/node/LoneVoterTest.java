package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.identity.ControllerAddresses;
import io.tidemark.sim.LoggedLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoneVoterTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines(ControllerAddresses.class);

    private final ControllersInProcess controllers;

    LoneVoterTest(@TempDir Path root) throws IOException {
        controllers = new ControllersInProcess(root);
    }

    @AfterEach
    void stopAll() throws Exception {
        controllers.stopAll();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 1"})
    void aClusterOfOneWarnsIfItsFileNamesMoreVoters(int fileVoters, int warnings) throws Exception {
        controllers.startAll(1);
        controllers.send(new CreateTopicsRequestData(), CreateTopicsResponseData.class);
        controllers.stop(1);

        controllers.start(1, fileVoters).get(20, TimeUnit.SECONDS);

        assertThat(log.messages()).hasSize(warnings).allMatch(each -> each.contains("only voter"));
    }
}

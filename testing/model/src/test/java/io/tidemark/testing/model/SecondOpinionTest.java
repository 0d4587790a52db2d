package io.tidemark.testing.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.sim.Campaign;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs Spin on the model that was written from the manual. */
@Tag(Campaign.SIMULATIONS)
class SecondOpinionTest {
    @Test
    void protocolOfTheManualHoldsAndEachMistakeIsFound() throws Exception {
        assumeTrue(isInstalled("spin") && isInstalled("gcc"), "needs spin and gcc");
        String script = Path
                .of(System.getProperty("tidemark.root", "../.."), "testing/model/second-opinion/check")
                .toString();
        Process check = new ProcessBuilder(
                Campaign.isRunning() ? List.of(script) : List.of(script, "--quick"))
                .redirectErrorStream(true).start();
        String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.err.print(output);
        assertThat(check.waitFor()).as(output).isZero();
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
    }
}

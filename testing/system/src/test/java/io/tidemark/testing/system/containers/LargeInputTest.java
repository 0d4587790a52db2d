package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher's check for a large input, with a threshold of 512 KiB. */
class LargeInputTest {
    private static final Path SCRIPT = Path.of(System.getProperty("tidemark.root", "../.."),
            "deploy/app/src/main/dist/bin/large-input.sh").toAbsolutePath();
    private static final int FILE_BYTES = 300 << 10;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"check topic missing . < /dev/null, small 0", "check topic one < /dev/null, small 0",
        "check topic one '-t wo' < /dev/null, large 0", "check topic one < '-t wo', large " + FILE_BYTES,
        "cat one | check topic '-t wo', small " + FILE_BYTES})
    void filesCountTogetherAndStdinStaysUnread(String call, String expected) throws Exception {
        byte[] incompressible = new byte[FILE_BYTES];
        new Random(1).nextBytes(incompressible);
        Files.write(directory.resolve("one"), incompressible);
        Files.write(directory.resolve("-t wo"), incompressible);

        Process shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", """
                source "$0"
                LARGE_INPUT_KIB=512
                check() { if has_large_input "$@"; then echo large $(wc -c); else echo small $(wc -c); fi; }
                """ + call, SCRIPT.toString()).directory(directory.toFile()).redirectErrorStream(true)
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(expected + "\n");
    }
}

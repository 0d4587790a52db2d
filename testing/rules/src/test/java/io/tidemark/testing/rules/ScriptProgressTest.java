package io.tidemark.testing.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build steps that the scripts share are never silent for long, and leave stdout to the result. */
class ScriptProgressTest {
    @Test
    void silentStepsAreReportedOnStderrAndKeepTheirFailures(@TempDir Path directory) throws Exception {
        Process bash = new ProcessBuilder("bash", "-euo", "pipefail", "-c", """
                source "$0/scripts/lib/java.sh"
                longest_silence=1 distribution=$PWD unlinted=$PWD/unlinted
                mkdir bin
                echo 'sleep 2; exit 1' > bin/make-class-cache
                chmod +x bin/make-class-cache
                make_class_cache
                run_maven() { printf '[ERR'; sleep 2; echo 'OR] broken'; return 7; }
                build_without_lint
                """, SourceTree.ROOT.toString()).directory(directory.toFile()).start();

        assertThat(new String(bash.getErrorStream().readAllBytes(), UTF_8)).containsSubsequence(
                "still making class caches (", "without the caches", "still building (", "[ERROR] broken");
        assertThat(bash.getInputStream()).isEmpty();
        assertThat(bash.waitFor()).isEqualTo(7);
    }
}

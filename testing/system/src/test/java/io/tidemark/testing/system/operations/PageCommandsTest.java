package io.tidemark.testing.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCommandsTest {
    @TempDir
    Path directory;

    private String scriptOf(String page) throws Exception {
        return PageCommands.read(Files.writeString(directory.resolve("page.md"), page)).script();
    }

    private int run(String page) throws Exception {
        Process shell = new ProcessBuilder("bash", "-c", scriptOf(page))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return shell.waitFor();
    }

    @Test
    void onlyShellBlocksAreCommandsAndEachIsNamedByItsLine() throws Exception {
        assertThat(scriptOf(
                "# Title\n\n```sh\necho 1\necho 2\n```\n\n```\nno command\n```\n\n```sh\necho 3\n```\n"))
                .isEqualTo("set -eu\necho '== line 3'\necho 1\necho 2\necho '== line 12'\necho 3\n");
    }

    @Test
    void aCommandFailsAsThePageSaysOrTheScriptEnds() throws Exception {
        assertThat(run("```sh\n(exit 1)   # exit code 1: something is wrong\ntrue\n```")).isZero();
        assertThat(run("```sh\ntrue   # exit code 1\ntrue\n```")).isNotZero();
        assertThat(run("```sh\nfalse\ntrue\n```")).isNotZero();
    }
}

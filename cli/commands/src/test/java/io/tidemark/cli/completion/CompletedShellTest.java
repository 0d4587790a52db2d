package io.tidemark.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the script in bash for a program whose {@code names} prints its own arguments. */
class CompletedShellTest {
    enum Codec {
        NONE, ZSTD
    }

    @Command(name = "tidemark", subcommands = Topics.class)
    static final class Program {}

    @Command(name = "topics")
    static final class Topics {
        @Command(name = "describe", aliases = "show")
        void describe(@Parameters(paramLabel = "NAME") String name, @Option(names = "--codec") Codec codec,
                @Option(names = "--json") boolean json,
                @Option(names = {"-b", "--bootstrap-server"}) String servers,
                @Option(names = "--file") Path file) {}

        @Command(name = "create")
        void create(@Parameters(paramLabel = "NAME") String name) {}

        @Command(name = "secret", hidden = true)
        void secret() {}
    }

    @TempDir
    Path folder;

    @BeforeEach
    void aProgramThatPrintsItsArguments() throws Exception {
        Path program = folder.resolve("tidemark");
        Files.writeString(program, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void commandsOptionsAndValuesComeFromTheModel() throws Exception {
        assertThat(complete("tidemark ")).containsExactly("topics");
        assertThat(complete("tidemark topics ")).containsExactlyInAnyOrder("create", "describe");
        assertThat(complete("tidemark topics describe --j")).containsExactly("--json");
        assertThat(complete("tidemark topics show --codec ")).containsExactly("none", "zstd");
        assertThat(complete("tidemark topics describe x --codec=z")).containsExactly("zstd");
    }

    @Test
    void namesComeFromTheClusterOfTheCommandLine() throws Exception {
        assertThat(complete("tidemark topics describe -b host:9092 "))
                .containsExactly("names", "topics", "--bootstrap-server", "host:9092");
        assertThat(complete("tidemark topics create ")).isEmpty();
    }

    @Test
    void aClusterThatDoesNotAnswerBlocksTheShellForASecond() throws Exception {
        Files.writeString(folder.resolve("tidemark"), "#!/bin/sh\nexec sleep 60\n");
        long startNanos = System.nanoTime();
        assertThat(complete("tidemark topics describe ")).isEmpty();
        assertThat(System.nanoTime() - startNanos).isLessThan(30_000_000_000L);
    }

    @Test
    void nothingOnTheCommandLineRuns() throws Exception {
        Path trace = folder.resolve("trace");
        assertThat(
                complete("tidemark topics describe $(touch " + trace + ") `touch " + trace + "` -b ';touch "
                        + trace + "' "))
                .contains("names");
        assertThat(trace).doesNotExist();
    }

    @Test
    void namesThatAreNotOnePlainWordAreLeftOut() {
        assertThat(NamesCommand
                .plainWords(Stream.of("orders", "a b", "$(id)", "`id`", "x;id", "-rf", "a\nb", "\u202Eab",
                        "", "team/billing-1.v2")))
                .containsExactly("orders", "team/billing-1.v2");
    }

    private List<String> complete(String line) throws Exception {
        Path script = folder.resolve("completion.bash");
        Files.writeString(script, CompletedShell.BASH.script(CompletionModel.of(new CommandLine(new Program())
                .getCommandSpec())));
        ProcessBuilder bash = new ProcessBuilder("bash", "-c",
                "source \"$1\"; COMP_LINE=$2; COMP_POINT=${#2}; _tidemark; [[ ${#COMPREPLY[@]} == 0 ]] || "
                        + "printf '%s\\n' \"${COMPREPLY[@]}\"",
                "bash", script.toString(), line);
        bash.environment().merge("PATH", folder + ":", (path, own) -> own + path);
        Process process = bash.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String reply = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return reply.lines().toList();
    }
}

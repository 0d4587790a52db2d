package io.tidemark.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Tests the response to a command line up to the start of a command. */
class TidemarkTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void versionNamesTheProductAndItsJava() {
        assertThat(run("--version")).isZero();
        assertThat(out.toString()).startsWith("tidemark ").contains("(Java " + Runtime.version() + ")");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void theBuildFillsInTheVersion() {
        run("--version");
        assertThat(out.toString()).doesNotContain("$").doesNotContain("unknown");
    }

    @Test
    void helpGoesToStdoutAndSucceeds() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString()).contains("Usage: tidemark");
    }

    @Test
    void helpShowsAllCommandsThatAreNotHidden() {
        run("--help");
        Commands.byName()
                .forEach((name, command) -> assertThat(out.toString().contains("\n  " + name + " ")).as(name)
                        .isEqualTo(!command.getAnnotation(Command.class).hidden()));
    }

    @Test
    void commandsHaveTheNamesOfTheirAnnotations() {
        Commands.byName().forEach(
                (name, command) -> assertThat(command.getAnnotation(Command.class).name()).isEqualTo(name));
    }

    @Test
    void aCommandHasTheOptionsOfTheProgram() {
        assertThat(run("topics", "list", "--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: tidemark topics list").contains("--debug", "--version");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void anOptionMayComeBeforeTheCommand() {
        assertThat(run("--debug", "topics", "--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: tidemark topics");
    }

    @ParameterizedTest
    @CsvSource({"topics delet, delete", "topics details, delete", "topics rmm, rm",
        "topics delete t --purg, --purge", "groups rest, reset",
        "transactions about, abort", "brokers register, unregister", "elect clean, unclean",
        "topics delete t --ye, --yes"})
    void aSuggestionIsNeverDestructive(String words, String destructive) {
        assertThat(run(words.split(" "))).isEqualTo(2);
        assertThat(err.toString()).doesNotContainPattern("did you mean '[^']*" + destructive + "'");
    }

    @Test
    void aMistypedCommandNamesTheNearestOne() {
        assertThat(run("topcis")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean 'topics'?");
        assertThat(run("serach")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean 'search'?");
    }

    @ParameterizedTest
    @CsvSource({"create topic x, tidemark topics create", "status, tidemark cluster status",
        "list topics, tidemark topics list", "describe groups g, tidemark groups describe",
        "delete topic x, tidemark topics delete", "list-topics, tidemark topics list",
        "get acls, tidemark acls list",
        "undelete x, tidemark topics undelete", "health, tidemark cluster status", "topic list, topics",
        "topics show x, describe", "topics consume x, tidemark consume",
        "-b host:1 status, tidemark cluster status"})
    void theWordsOfOtherToolsLeadToTheRightCommand(String words, String meant) {
        assertThat(run(words.split(" "))).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains("(did you mean '" + meant + "'");
    }

    @Test
    void aWordThatIsNearNoCommandGetsNoSuggestion() {
        run("state-of-things");
        run("x".repeat(100_000));
        assertThat(err.toString()).doesNotContain("did you mean");
    }

    @ParameterizedTest
    @CsvSource({"-b nowhere topics list, 'nowhere'", "topics -b nowhere list, 'nowhere'",
        "-bnowhere cluster status, 'nowhere'",
        "--debug --bootstrap-server=nowhere consume t, 'nowhere'", "--brokers topics groups list, 'topics'",
        "--command-config no-such-file -b host:1 topics list, no-such-file",
        "--profile no-such-profile topics list, no-such-profile"})
    void optionsForTheConnectionMayComeBeforeTheCommand(String words, String refusedValue) {
        assertThat(run(words.split(" "))).as(err.toString()).isEqualTo(1);
        assertThat(err.toString()).contains(refusedValue);
    }

    @Test
    void anUnknownCommandIsOneSentenceAndExitCodeTwo() {
        assertThat(run("fly")).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains("'fly'").contains("--help");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void anUnknownOptionIsOneSentenceAndExitCodeTwo() {
        assertThat(run("--fly")).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains("unknown option '--fly'");
    }

    @Test
    void noCommandAtAllIsOneSentenceAndExitCodeTwo() {
        assertThat(run()).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1);
    }

    @Test
    void aMistypedOptionNamesTheNearestOne() {
        assertThat(run("--debgu")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean '--debug'?");
    }

    @Test
    void aLongOptionWithOneDashIsNamed() {
        assertThat(run("topics", "create", "orders", "-partitions", "3")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean '--partitions'?");
    }

    @Test
    void aToolWithAKafkaNameIsTheRootOfItsCommandLine() {
        assertThat(run("kafka-storage.sh", "format", "--help")).isZero();
        assertThat(out.toString()).contains("Usage: kafka-storage.sh format ");
    }

    @Test
    void anOptionThatAKafkaToolLacksNamesWhatToUseInstead() {
        assertThat(run("kafka-topics.sh", "--list", "--zookeeper", "localhost:2181")).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).startsWith("kafka-topics.sh: unknown option '--zookeeper'")
                .contains("use --bootstrap-server");
    }

    @Test
    void aResetWithTheOptionsOfKafkasToolNamesOurs() {
        assertThat(run("groups", "reset", "billing", "--topic", "orders", "--to-datetime", "2026-01-31"))
                .isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains("use --to TIME");
    }

    @Test
    void aFailureIsOneSentenceAndExitCodeOne() {
        assertThat(runFailing("the disk is\n  full.", false)).isEqualTo(1);
        assertThat(err.toString()).isEqualToIgnoringNewLines("failing: the disk is full.");
    }

    @Test
    void aFailureWithoutAMessageIsNamedByItsClass() {
        assertThat(runFailing("", false)).isEqualTo(1);
        assertThat(err.toString()).isEqualToIgnoringNewLines("failing: IllegalStateException.");
    }

    @Test
    void theStackTraceComesOnlyWhenAskedFor() {
        assertThat(runFailing("no", true)).isEqualTo(1);
        assertThat(err.toString()).contains("\tat ").contains("IllegalStateException: no");
    }

    @Test
    void theDebugVariableShowsTheStackTraceToo() {
        Tidemark.run(new String[] {"fly"}, Map.of("TIDEMARK_DEBUG", "1"), new PrintWriter(out),
                new PrintWriter(err));
        assertThat(err.toString()).contains("\tat ");
    }

    private int run(String... args) {
        PrintWriter writer = new PrintWriter(out);
        int exitCode = Tidemark.run(args, Map.of(), writer, new PrintWriter(err));
        writer.flush();
        return exitCode;
    }

    private int runFailing(String message, boolean debug) {
        return new CommandLine(new Failing(message)).setErr(new PrintWriter(err))
                .setExecutionExceptionHandler(new ErrorReporter(() -> debug))
                .execute();
    }

    @Command(name = "failing")
    private record Failing(String message) implements Callable<Integer> {
        @Override
        public Integer call() {
            throw new IllegalStateException(message);
        }
    }
}

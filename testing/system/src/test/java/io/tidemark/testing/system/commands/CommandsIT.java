package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the operator's commands of the packed distribution against a node of it. Each test has topics and groups of its
 * own.
 */
class CommandsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 90;
    private static final String SETTINGS = TidemarkCluster.PATIENT + """
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=3
            group.initial.rebalance.delay.ms=0
            """;

    @TempDir
    static Path home;

    private static ServerCluster cluster;

    @TempDir
    Path temporary;

    private final Map<String, String> variables = new HashMap<>();

    @BeforeAll
    static void startANode() throws Exception {
        cluster = TidemarkCluster.create(home, LAUNCHER, 1, SETTINGS);
        cluster.startAll();
    }

    @AfterAll
    static void stopIt() {
        cluster.close();
    }

    @Test
    void aTopicIsMadeShownAndDeletedOnlyByWhoIsSure() throws Exception {
        assertThat(
                runOk("", "topics", "create", "made", "--partitions", "2", "--config", "retention.ms=5000"))
                .isEqualTo("Created 'made': 2 partitions, 1 replica of each\n");
        assertThat(runOk("", "topics", "list")).containsPattern("(?m)^made +2 +1 +0\\b")
                .contains("all in sync");
        assertThat(runOk("", "topics", "list", "--json")).contains(
                "{\"topic\":\"made\",\"partitions\":2,\"replicas\":1,\"underReplicated\":0,");
        assertThat(runOk("", "topics", "describe", "made")).contains("PARTITION  LEADER  REPLICAS  IN SYNC")
                .containsPattern("(?m)^ +retention.ms +5000 +this topic$");
        Result unsure = run("", "topics", "delete", "made");
        assertThat(unsure.exitCode()).isEqualTo(1);
        assertThat(unsure.err()).hasLineCount(1).contains("Nothing was deleted: 'made'", "0 records",
                "--yes");
        assertThat(runOk("", "topics", "delete", "made", "--yes")).isEqualTo("Deleted 'made'\n");
        assertThat(run("", "topics", "describe", "made").err()).contains("There is no topic 'made'",
                "'tidemark topics undelete made'");
        assertThat(runOk("", "topics", "list", "--deleted", "--json")).contains("\"diskBytesComplete\":");
    }

    @Test
    void theConfigOfTheVariableAppliesUnlessServersAreNamed() throws Exception {
        Path file = Files.writeString(temporary.resolve("default.properties"), "security.protocol=PIGEON");
        variables.put("TIDEMARK_COMMAND_CONFIG", file.toString());

        assertThat(run("", "topics", "list").err()).contains("security.protocol");
        assertThat(run("", "topics", "list", "-b", cluster.bootstrapServers()).exitCode()).isZero();
    }

    @Test
    void linesGoInAndComeOutAgain() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "lines", "--partitions", "1");
        Result produced = run("a:1\nb:2\nc:3", "produce", "lines", "--key-separator", ":", "--header", "h=x",
                "--compression", "zstd");
        assertThat(produced).isEqualTo(new Result(0, "", "3 records acknowledged\n"));
        assertThat(runOk("", "consume", "lines", "--until-end")).isEqualTo("1\n2\n3\n");
        assertThat(runOk("", "consume", "lines", "--keys", "--from", "1", "--max", "1")).isEqualTo("b\t2\n");
        String json = runOk("", "consume", "lines", "--json", "--until-end");
        assertThat(json.lines().findFirst().orElseThrow()).startsWith("{\"partition\":0,\"offset\":0,")
                .endsWith("\"key\":\"a\",\"value\":\"1\",\"headers\":[{\"name\":\"h\",\"value\":\"x\"}]}");
        runOk(json, "produce", "lines", "--json");
        assertThat(withoutOffsets(runOk("", "consume", "lines", "--until-end", "--from", "3", "--json")))
                .isEqualTo(withoutOffsets(json));
    }

    @Test
    void aFileThatWindowsSavedGivesTheSameRecords() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "saved", "--partitions", "1");
        runOk("\uFEFFann\t3 Äpfel\r\nbob\t1 pear\r\n\r\n", "produce", "saved", "--key-separator", "\\t");
        runOk("\uFEFF{\"key\":\"cleo\",\"value\":\"2\"}\r\n\r\n\r\n", "produce", "saved", "--json");
        assertThat(runOk("", "consume", "saved", "--until-end", "--keys"))
                .isEqualTo("ann\t3 Äpfel\nbob\t1 pear\ncleo\t2\n");
    }

    @Test
    void aWholeFileIsOneRecordWithTheGivenKey() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "whole", "--partitions", "1");
        Path file = Files.write(temporary.resolve("binary"), new byte[] {-1, -2, '\r', '\n', 0});
        assertThat(run("", "produce", "whole", "--key", "logo", "--whole-file", file.toString()))
                .isEqualTo(new Result(0, "", "1 record acknowledged\n"));
        assertThat(runOk("", "consume", "whole", "--until-end", "--json")).hasLineCount(1)
                .contains("\"key\":\"logo\",\"valueBase64\":\"//4NCgA=\"");
    }

    @Test
    void moreTombstonesThanOneSearchTakesReachTheirKeys() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "table", "--partitions", "3", "--config",
                "cleanup.policy=compact");
        String keys = numbers(60_000);
        Path values = Files.writeString(temporary.resolve("values"), keys.replace("\n", ":v\n"));
        InProcessCommand.run(cluster, "produce", "table", "--key-separator=:", "--partition=2",
                values.toString());
        String tombstones = keys.replaceAll("\\d+", "{\"key\":$0}");

        assertThat(run("{\"key\":0}", "produce", "table", "--json", "--search-time", "1ms"))
                .returns(1, Result::exitCode).extracting(Result::err).asString()
                .contains("may not be deleted");
        assertThat(run(tombstones, "produce", "table", "--json")).isEqualTo(new Result(0, "", """
                Sent 60,000 tombstones (the first for '1') to where the key had a value: partition 2
                60,000 records acknowledged
                """));
    }

    private static String withoutOffsets(String json) {
        return json.replaceAll("\"offset\":\\d+,", "");
    }

    @Test
    void aLineThatIsNotWrittenIsNamedAndTheExitCodeIsOne() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "strict", "--config", "max.message.bytes=1000");
        Result refused = run("fits\n" + "x".repeat(5_000) + "\n", "produce", "strict");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).hasLineCount(1).startsWith(
                "tidemark produce: Line 2 was not written: it is larger than the topic's max.message.bytes")
                .contains("1 record acknowledged");
        Result missing = run("x\n", "produce", "no-such-topic");
        assertThat(missing).isEqualTo(new Result(1, "",
                "tidemark produce: There is no topic 'no-such-topic'; 'tidemark topics create no-such-topic' creates it.\n"));
    }

    @Test
    void whereNobodyListensTheSentenceComesAtOnce() throws Exception {
        Result result = run("", "topics", "list", "-b", "127.0.0.1:1");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).hasLineCount(1).contains("No broker is reachable at 127.0.0.1:1 ",
                "--bootstrap-server");
    }

    @Test
    void aGroupGoesOnBehindWhatItHasPrinted() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "queue", "--partitions", "1");
        write("queue", numbers(10));
        assertThat(runOk("", "consume", "queue", "--group", "workers", "--max", "4")).isEqualTo(numbers(4));
        assertThat(runOk("", "groups", "describe", "workers")).startsWith("workers: Empty, 0 members, lag 6")
                .containsPattern("(?m)^ +queue +0 +4 +10 +6$");
        assertThat(runOk("", "consume", "queue", "--group", "workers", "--until-end"))
                .isEqualTo("5\n6\n7\n8\n9\n10\n");
    }

    @Test
    void aGroupIsListedMovedAndDeletedOnlyByWhoIsSure() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "moved", "--partitions", "1");
        write("moved", numbers(10));
        assertThat(runOk("", "groups", "reset", "movers", "--topic", "moved", "--to", "7", "--dry-run"))
                .containsPattern("(?m)^ +0 +none +7$");
        assertThat(runOk("", "groups", "list")).doesNotContain("movers");
        runOk("", "groups", "reset", "movers", "--topic", "moved", "--to", "7");
        assertThat(runOk("", "groups", "list")).containsPattern("(?m)^movers +Empty ");
        assertThat(runOk("", "consume", "moved", "--group", "movers", "--until-end")).isEqualTo("8\n9\n10\n");
        assertThat(run("", "groups", "delete", "movers").exitCode()).isEqualTo(1);
        assertThat(runOk("", "groups", "delete", "movers", "--yes")).isEqualTo("Deleted 'movers'\n");
        assertThat(run("", "groups", "describe", "movers").exitCode()).isEqualTo(1);
    }

    @Test
    void aPositionBeyondTheEndOrAMisspelledGroupChangesNothing() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "kept", "--partitions", "1");
        write("kept", numbers(3));
        InProcessCommand.run(cluster, "groups", "reset", "keepers", "--topic", "kept", "--to", "1");
        Path file = Files.writeString(temporary.resolve("offsets"),
                "{\"topic\":\"kept\",\"partition\":0,\"offset\":9}");

        assertRefused("write @1698253000000", "records", "delete", "kept", "--before", "1698253000000",
                "--yes");
        assertRefused("in the future", "records", "delete", "kept", "--before", "2999-01-01", "--yes");
        assertRefused("names no partition", "records", "delete", "kept", "--before", "1", "-p", ",", "--yes");
        assertRefused("beyond the end of kept-0", "groups", "reset", "keepers", "--all-topics", "--to", "4");
        assertRefused("beyond the end of kept-0", "groups", "reset", "keepers", "--file", file.toString());
        assertRefused("there is 'keepers'", "groups", "reset", "kepers", "--topic", "kept", "--to", "0");
        assertRefused("takes a time", "kafka-consumer-groups.sh", "--reset-offsets", "--group", "keepers",
                "--all-topics", "--to-datetime", "1698253000000", "--execute");
        assertRefused("in both", "topics", "alter", "kept", "--config", "retention.ms=-1", "--delete-config",
                "retention.ms");

        assertThat(runOk("", "consume", "kept", "--group", "keepers", "--until-end")).isEqualTo("2\n3\n");
        assertThat(runOk("", "groups", "reset", "kepers", "--topic", "kept", "--to", "0", "--create"))
                .startsWith("The new group 'kepers' goes on");
    }

    private void assertRefused(String reason, String... arguments) throws Exception {
        Result result = run("", arguments);
        assertThat(result.exitCode()).as(String.join(" ", arguments)).isNotZero();
        assertThat(result.err()).contains(reason);
    }

    @Test
    void theRequestTimeoutOfAnApplicationsFileSuitsTheCommands() throws Exception {
        Path settings = Files.writeString(temporary.resolve("client.properties"),
                "request.timeout.ms=30000\n");
        assertThat(runOk("", "perf", "produce", "--records", "5", "--warm-up", "0s", "--command-config",
                settings.toString())).startsWith("Wrote 5 records");
    }

    @Test
    void oddNamesStayOnTheirLines() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "odd", "--partitions", "2");
        runOk(numbers(4), "produce", "odd", "--partition", "0");
        String group = "a b\"\\\n\u001b[31m\u202Ered";
        assertThat(runOk("", "groups", "reset", group, "--topic", "odd:0", "--to", "2", "--json"))
                .hasLineCount(1)
                .contains("\"partition\":0,\"before\":null,\"after\":2,");
        String exported = runOk("", "groups", "export", group);
        assertThat(exported).isEqualTo("{\"topic\":\"odd\",\"partition\":0,\"offset\":2}\n");
        Path file = Files.writeString(temporary.resolve("offsets"), exported);
        assertThat(runOk("", "groups", "reset", group, "--all-topics", "--shift", "-5")).contains("a b")
                .containsPattern("(?m)^ +0 +2 +0$").hasLineCount(3);
        runOk("", "groups", "reset", group, "--file", file.toString());
        String described = runOk("", "groups", "describe", group, "--time-lag", "--json");
        assertThat(described).hasLineCount(1)
                .contains("\"group\":\"a b\\\"\\\\\\n\\u001B[31m\\u202ered\"", "\"lag\":2,")
                .containsPattern("\"behindMs\":\\d+");
        assertThat(runOk("", "groups", "list")).contains("a b\"\\??[31m?red").doesNotContain("\u001b",
                "\u202E");
        assertThat(run("", "groups", "delete-offsets", group, "--topic", "odd").exitCode()).isEqualTo(1);
        runOk("", "groups", "delete-offsets", group, "--topic", "odd", "--yes");
        assertThat(run("", "groups", "export", group).exitCode()).isEqualTo(1);
    }

    @Test
    void aShiftThatLeavesTheLogIsRefusedOrReported() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "shifted", "--partitions", "2");
        write("shifted", numbers(9));
        InProcessCommand.run(cluster, "groups", "reset", "shifter", "--topic", "shifted", "--to", "earliest");
        Result beyond = run("", "groups", "reset", "shifter", "--all-topics", "--shift", "10");
        assertThat(beyond.exitCode()).isEqualTo(1);
        assertThat(beyond.err()).contains("shifted-0", "9 records", "--to latest");

        Result forward = run("", "groups", "reset", "shifter", "--all-topics", "--shift", "4");
        assertThat(forward.out()).containsPattern("(?m)^ +0 +0 +4$");
        assertThat(forward.err()).isEqualTo("shifted-1 moves by 0 instead of 4: its log ends at offset 0\n");
        Result back = run("", "groups", "reset", "shifter", "--topic", "shifted:0", "--shift", "-5",
                "--json");
        assertThat(back.out()).hasLineCount(1).contains("\"before\":4,\"after\":0,");
        assertThat(back.err()).isEqualTo("shifted-0 moves by -4 instead of -5: its log starts at offset 0\n");
    }

    @Test
    void aUserThatIsRefusedGetsNoPassword() throws Exception {
        Result refused = run("", "users", "add", "j\u00fcrgen", "--generate");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out()).isEmpty();
        assertThat(runOk("", "users", "add", "ann", "--generate")).matches("Password: \\w+\nAdded 'ann'\n");
    }

    @Test
    void aMeasurementLeavesNothingBehind() throws Exception {
        assertThat(runOk("", "perf", "produce", "--records", "50", "--warm-up", "0s", "--producers", "2",
                "--json"))
                .hasLineCount(1).contains("\"records\":50,\"bytes\":50000,", "\"acknowledgedMs\":{\"p50\":");
        assertThat(runOk("", "perf", "latency", "--records", "50", "--warm-up", "0s"))
                .startsWith("Sent 50 records in ").containsPattern("(?m)^ +acknowledged +[\\d.]+ ")
                .containsPattern("(?m)^ +read +[\\d.]+ ");
        assertThat(runOk("", "perf", "consume", "--records", "50")).startsWith("Read 50 records in ");
        assertThat(runOk("", "names", "topics")).doesNotContain("tidemark-perf");
    }

    @Test
    void aMemberThatIsAskedToEndCommitsAndLeaves() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "watched", "--partitions", "1");
        write("watched", numbers(3));
        Path out = temporary.resolve("member.out");
        Process member = launch("", out, temporary.resolve("member.err"), "consume", "watched", "--group",
                "watchers");
        try {
            awaitText(member, out, "3\n");
            assertThat(runOk("", "groups", "describe", "watchers")).startsWith("watchers: Stable, 1 member");
            assertThat(run("", "groups", "reset", "watchers", "--topic", "watched", "--to", "earliest").err())
                    .contains("The group has active members; stop them first");
            member.destroy();
            assertThat(member.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        } finally {
            member.destroyForcibly();
        }
        assertThat(Files.readString(temporary.resolve("member.err"))).isEmpty();
        assertThat(runOk("", "groups", "describe", "watchers"))
                .startsWith("watchers: Empty, 0 members, lag 0");
    }

    @Test
    void ofWhatAClosedPipeDidNotTakeNothingIsCommitted() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "long", "--partitions", "1");
        String line = "x".repeat(1_000) + "\n";
        runOk(line.repeat(5_000), "produce", "long");
        Process reader = new ProcessBuilder(
                List.of(LAUNCHER.toString(), "consume", "long", "--group", "heads",
                        "-b", cluster.bootstrapServers()))
                .redirectError(temporary.resolve("head.err").toFile())
                .start();
        try (BufferedReader head = reader.inputReader()) {
            assertThat(head.readLine()).isEqualTo(line.strip());
        }
        assertThat(reader.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        assertThat(reader.exitValue()).isZero();
        assertThat(Files.readString(temporary.resolve("head.err"))).isEmpty();
        long left = runOk("", "consume", "long", "--group", "heads", "--until-end").lines().count();
        // At most what the pipe and the buffers at its ends can hold.
        assertThat(left).isBetween(4_000L, 5_000L);
    }

    @Test
    void filesGoInAndTheLastRecordsComeOut() throws Exception {
        runOk("", "topics", "create", "--topic", "files", "--partitions", "2", "--replication-factor", "1");
        Path first = Files.writeString(temporary.resolve("first.txt"), numbers(5));
        Path second = Files.writeString(temporary.resolve("second.txt"), "k:6\nk:7\nno key\n");
        runOk("", "produce", "files", first.toString());
        Result refused = run("", "produce", "files", "--key-separator", ":", second.toString());
        assertThat(refused).isEqualTo(new Result(1, "", "tidemark produce: Line 3 of " + second
                + " has no ':' after a key; 2 records acknowledged.\n"));
        assertThat(runOk("", "consume", "files", "--last", "2", "--until-end")).isEqualTo("6\n7\n");
        assertThat(runOk("", "records", "delete", "files", "--before", "latest", "--yes"))
                .startsWith("Deleted 7 records of 'files':");
        assertThat(runOk("", "consume", "-C", "-t", "files", "-o", "beginning", "-e")).isEmpty();
    }

    @Test
    void settingsChangeAsAWholeOrNotAtAll() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "changed", "--partitions", "1", "--config",
                "retention.ms=5000");
        assertThat(run("", "topics", "alter", "changed", "--partitions", "3", "--config", "retentoin.ms=1")
                .err())
                .endsWith("did you mean retention.ms?\n");
        assertThat(
                runOk("", "topics", "alter", "changed", "--partitions", "3", "--config", "retention.ms=6000"))
                .containsPattern("(?m)^ +partitions +1 +3$")
                .containsPattern("(?m)^ +retention.ms +5000 +6000$");
        assertThat(runOk("", "configs", "set", "--topic", "changed", "retention.ms=7000", "--dry-run"))
                .startsWith("This would change topic 'changed':");
        assertThat(runOk("", "configs", "describe", "--topic", "changed", "--json"))
                .contains(
                        "\"config\":\"retention.ms\",\"value\":\"6000\",\"source\":\"DYNAMIC_TOPIC_CONFIG\"");
        assertThat(runOk("", "configs", "list"))
                .containsPattern("(?m)^topic 'changed' +retention.ms +6000$");
    }

    @Test
    void aClientAboveItsQuotaIsShown() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "limited", "--partitions", "1");
        assertThat(runOk("", "quotas", "set", "--client", "greedy", "producer_byte_rate=10"))
                .startsWith("Changed client greedy:\n");
        Path settings = Files.writeString(temporary.resolve("client.properties"), "client.id=greedy\n");
        assertThat(run("a\n", "produce", "limited", "--command-config", settings.toString()).err())
                .isEqualTo("1 record acknowledged\n");
        assertThat(runOk("", "quotas", "list", "--throttled"))
                .containsPattern("(?m)^ +1 +client greedy +producer_byte_rate +10 B/s");
        runOk("", "quotas", "remove", "--client", "greedy", "producer_byte_rate");
        assertThat(runOk("", "quotas", "list")).isEqualTo("No quotas\n");
    }

    @Test
    void aHealthyClusterNeedsNoElectionAndNoUpgrade() throws Exception {
        assertThat(runOk("", "elect", "preferred"))
                .isEqualTo("All partitions already have their preferred leader\n");
        assertThat(runOk("", "features", "upgrade"))
                .isEqualTo("All features are already at their highest level\n");
    }

    private static String numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(i -> i + "\n").collect(Collectors.joining());
    }

    /** Prepares a test with a record for each line, all in partition 0. */
    private void write(String topic, String lines) throws Exception {
        Path file = Files.writeString(temporary.resolve("lines"), lines);
        InProcessCommand.run(cluster, "produce", topic, "--partition", "0", file.toString());
    }

    /** Runs a command that must succeed, and returns its output. */
    private String runOk(String input, String... arguments) throws Exception {
        Result result = run(input, arguments);
        assertThat(result.exitCode()).as(String.join(" ", arguments) + ": " + result.err()).isZero();
        return result.out();
    }

    private Result run(String input, String... arguments) throws Exception {
        Path out = temporary.resolve("out");
        Path err = temporary.resolve("err");
        Process process = launch(input, out, err, arguments);
        try {
            assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).as(String.join(" ", arguments))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    private Process launch(String input, Path out, Path err, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        Path in = Files.writeString(temporary.resolve("in"), input);
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(in.toFile())
                .redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().putAll(Map.of("TIDEMARK_BOOTSTRAP", cluster.bootstrapServers()));
        builder.environment().putAll(variables);
        builder.environment().keySet()
                .removeAll(List.of("TIDEMARK_DEBUG", "JAVA_TOOL_OPTIONS", "TIDEMARK_OPTS"));
        return builder.start();
    }

    /** Waits for text without sleeping: each check takes as long as starting a process that does nothing. */
    private static void awaitText(Process process, Path file, String text) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!Files.readString(file).contains(text)) {
            assertThat(process.isAlive()).isTrue();
            assertThat(System.nanoTime()).isLessThan(deadline);
            process.waitFor(20, TimeUnit.MILLISECONDS);
        }
    }

    private record Result(int exitCode, String out, String err) {}
}

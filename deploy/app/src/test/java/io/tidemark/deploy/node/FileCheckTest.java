package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ZooKeeperFile;
import io.tidemark.deploy.Tidemark;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileCheckTest {
    private static final String WITH_SASL = """
            listeners=IN://localhost:9092,OUT://localhost:9094,CONTROLLER://localhost:9093
            listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            inter.broker.listener.name=IN
            sasl.enabled.mechanisms=SCRAM-SHA-256
            sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256
            listener.name.in.scram-sha-256.sasl.jaas.config=\\
              org.apache.kafka.common.security.scram.ScramLoginModule required username="a" password="b";
            """;

    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();

    private int run(String lines, String... words) throws IOException {
        Path file = Files.writeString(directory.resolve("server.properties"),
                "log.dirs=" + directory.resolve("data") + "\n" + lines);
        PrintWriter out = new PrintWriter(output);
        return Tidemark.run(
                Stream.concat(Stream.of(words), Stream.of(file.toString())).toArray(String[]::new), Map.of(),
                out, out);
    }

    @Test
    void eachKeyGetsAVerdictThoughAnotherIsRefused() throws IOException {
        assertThat(run("""
                num.partitions=many
                log.retention.hours=24
                num.network.threads=3
                log.segment.byte=5
                ssl.client.aut=required
                """, "node", "--check")).isOne();

        assertThat(output.toString().replaceAll(" +", " ")).contains("num.partitions refused many",
                "log.retention.hours works 24",
                "num.network.threads no effect 3", "log.segment.byte ignored",
                "did you mean log.segment.bytes?",
                "ssl.client.aut refused", "min.insync.replicas: half", "would refuse");
    }

    @Test
    void secretsAndTheValuesOfUnknownKeysAreHiddenAndNothingIsWritten() throws IOException {
        assertThat(run("""
                ssl.key.password=sesame
                listener.name.plaintext.ssl.keystore.password=sesame
                vendor.licence=sesame
                """, "node", "--check", "--json")).isZero();

        assertThat(output.toString()).hasLineCount(1).doesNotContain("sesame").contains("\"valid\":true",
                "{\"key\":\"ssl.key.password\",\"value\":\"[hidden]\",\"verdict\":\"works\"}");
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @Test
    void aFileThatCannotBeParsedIsAProblem() throws IOException {
        assertThat(run("a=\\u12", "node", "--check", "--json")).isOne();
        assertThat(output.toString()).contains("\"valid\":false", "four hexadecimal digits");
    }

    @ParameterizedTest
    @CsvSource({"node --check,0", "adopt --dry-run,1"})
    void aFileForZooKeeperIsExplained(String command, int exitCode) throws IOException {
        assertThat(run("broker.id=2\nzookeeper.connect=localhost:2181\n", command.split(" ", -1)))
                .isEqualTo(exitCode);
        assertThat(output.toString()).contains(ZooKeeperFile.EXPLANATION);
    }

    @ParameterizedTest
    @CsvSource({"principal.builder.class=x.Missing,no such class",
        "listener.name.controller.principal.builder.class=x.Missing,no such class",
        "sasl.login.class=x.Missing,no such class",
        "listener.name.out.scram-sha-256.sasl.server.callback.handler.class=x.Missing,no such class",
        "listener.name.out.sasl.enabled.mechanisms=PLAIN,out.plain.sasl.jaas.config is not set",
        "listener.name.out.sasl.enabled.mechanisms=GSSAPI,out.gssapi.sasl.jaas.config is not set"})
    void bothChecksFindWhatLoginsLack(String line, String problem) throws IOException {
        assertThat(run(WITH_SASL + line, "node", "--check")).isOne();
        assertThat(run(WITH_SASL + line, "adopt", "--dry-run")).isOne();
        assertThat(output.toString()).containsSubsequence(problem, "would refuse", problem);
    }

    @Test
    void classesAndJaasEntriesThatAStartDoesNotUseMayBeMissing() throws IOException {
        assertThat(run(WITH_SASL + "listener.name.out.scram-sha-256.sasl.login.class=x.Missing", "node",
                "--check"))
                .as("%s", output).isZero();
    }

    @Test
    void unknownKeysArePassedOnToPlugins() throws IOException {
        run("principal.builder.class=x.Teams\nteams.file=a\nretention.ms=1", "node", "--check");
        assertThat(output.toString().replaceAll(" +", " ")).contains("teams.file passed on",
                "retention.ms ignored");
    }

    @ParameterizedTest
    @CsvSource({"num.partitions,sesame", "num.partitions,1 #sesame", "listeners,'sesame,sesame2'",
        "authorizer.class.name,sesame", "listener.name.plaintext.ssl.client.auth,sesame"})
    void problemsHideTheValuesOfProviders(String key, String value) throws IOException {
        String lines = """
                config.providers=f
                config.providers.f.class=org.apache.kafka.common.config.provider.FileConfigProvider
                %s=${f:%s:k}
                """.formatted(key, Files.writeString(directory.resolve("values"), "k=" + value));

        assertThat(run(lines, "node", "--check")).isOne();
        assertThat(run(lines, "adopt")).isOne();
        assertThat(output.toString()).contains("${f:").doesNotContain("sesame");
    }

    @Test
    void zooKeeperIsExplainedBeforeTheProblemsThatFollowFromIt() throws IOException {
        assertThat(run("zookeeper.connect=localhost:2181\nlisteners=PLAINTEXT://:9092", "adopt")).isOne();
        assertThat(output.toString()).containsSubsequence(ZooKeeperFile.EXPLANATION, "a list that includes");
    }

    @Test
    void aLeftoverLineDoesNotMakeAFileOneForZooKeeper() throws IOException {
        assertThat(
                run("process.roles=broker,controller\nzookeeper.connect=localhost:2181\n", "node", "--check"))
                .isZero();
        assertThat(output.toString()).doesNotContain(ZooKeeperFile.EXPLANATION);
    }
}

package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ZooKeeperFile;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.deploy.Tidemark;
import io.tidemark.deploy.security.ClusterFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Returns the lines of a node with TLS whose files are all there. */
    private String secured() throws Exception {
        ClusterFiles.writeLocal(directory.resolve("security"), List.of(9092), SystemClock.INSTANCE,
                SystemRandomness.INSTANCE);
        return Files.readString(directory.resolve("security/node-1/server.properties"));
    }

    @ParameterizedTest
    @CsvSource({"ssl.keystore.location,absent", "ssl.truststore.location,absent",
        "ssl.keystore.location,security",
        "ssl.keystore.location,security/ca.pem", "listener.name.clients.ssl.truststore.location,absent",
        "listener.name.controller.ssl.keystore.location,absent"})
    void aStoreThatAStartCannotLoadIsRefused(String key, String file) throws Exception {
        assertThat(run(secured() + key + "=" + directory.resolve(file), "node", "--check")).isOne();

        assertThat(output.toString().replaceAll(" +", " ")).contains(key + " refused",
                "Failed to load the keys");
    }

    @Test
    void storesThatAStartLoadsOrDoesNotUseAreAccepted() throws Exception {
        assertThat(run(secured(), "node", "--check")).as("%s", output).isZero();
        assertThat(run("ssl.keystore.location=absent", "node", "--check")).as("%s", output).isZero();
    }

    @Test
    void theStoresOfAControllerAreLoadedToo() throws Exception {
        assertThat(run("""
                process.roles=controller
                listeners=CONTROLLER://localhost:9093
                listener.security.protocol.map=CONTROLLER:SSL
                controller.quorum.voters=1@localhost:9093
                ssl.keystore.location=absent.p12
                ssl.truststore.location=absent.p12
                """, "node", "--check")).isOne();

        assertThat(output.toString()).contains("absent.p12 is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            listener.name.out.sasl.enabled.mechanisms=OAUTHBEARER
            sasl.oauthbearer.jwks.endpoint.url=file://%s""", """
            listener.name.out.sasl.enabled.mechanisms=GSSAPI
            listener.name.out.gssapi.sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required \
            useKeyTab=true keyTab="%s";""", """
            sasl.mechanism.controller.protocol=OAUTHBEARER
            listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
            listener.name.controller.oauthbearer.sasl.jaas.config=\
            org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
            sasl.oauthbearer.token.endpoint.url=file:%s"""})
    void theFilesOfLoginsMustBeReadable(String template) throws IOException {
        Path file = directory.resolve("named");
        String lines = WITH_SASL + template.replace("%s", file.toString());

        assertThat(run(lines, "node", "--check")).isOne();
        assertThat(output.toString()).contains(file + " does not exist");

        Files.writeString(file, "{}");
        assertThat(run(lines, "node", "--check")).as("%s", output).isZero();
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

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

    @Test
    void aLeftoverLineDoesNotMakeAFileOneForZooKeeper() throws IOException {
        assertThat(
                run("process.roles=broker,controller\nzookeeper.connect=localhost:2181\n", "node", "--check"))
                .isZero();
        assertThat(output.toString()).doesNotContain(ZooKeeperFile.EXPLANATION);
    }
}

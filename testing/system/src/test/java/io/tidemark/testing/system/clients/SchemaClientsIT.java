package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Tests npm's clients of the schema registry: each encodes and decodes each format through a change of the schema, and
 * exchanges records with {@code tidemark produce} and {@code consume}. Skipped where they cannot be installed.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class SchemaClientsIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""));
    private static final List<String> TOPICS = Stream.of("confluent-", "header-", "kafkajs-")
            .flatMap(client -> Stream.of("AVRO", "JSON", "PROTOBUF").map(client::concat)).toList();

    private static final String THEIRS = "{\"item\":\"pear\"}\n{\"item\":\"Äpfel\",\"note\":\"ripe\"}\n";
    private static final String OURS = "{\"item\":\"fig\",\"note\":\"dried\"}\n";

    @TempDir
    Path directory;

    @Test
    void eachClientExchangesEachFormatWithTheCommandsThroughASchemaChange() throws Exception {
        Command program = installed();
        String url = "http://127.0.0.1:" + FreePorts.take(1).getFirst();
        try (ServerCluster cluster = TidemarkCluster.create(directory.resolve("cluster"),
                DISTRIBUTION.resolve("bin/tidemark"), 1,
                TidemarkCluster.PATIENT + "http.listener=" + url + "\n")) {
            cluster.startAll();
            program.with(url, "encode", directory.toString()).with(TOPICS).output();
            for (String topic : TOPICS)
                exchange(cluster, url, topic);
            program.with(url, "decode", directory.toString()).with(TOPICS).output();
        }
        for (String topic : TOPICS)
            assertThat(Files.readString(directory.resolve(topic))).as(topic).isEqualTo(THEIRS + OURS);
    }

    /** Writes the client's records and one of ours, decodes them, and leaves them in the client's file. */
    private void exchange(ServerCluster cluster, String url, String topic) throws IOException {
        Path file = directory.resolve(topic);
        output(cluster, "topics", "create", topic, "--partitions", "1");
        output(cluster, "produce", topic, "--json", file.toString());
        assertThat(output(cluster, "schemas", "list", topic + "-value", "--registry", url))
                .endsWith("2 versions\n");

        List<String> produce = new ArrayList<>(
                List.of("produce", topic, Files.writeString(file, OURS).toString(),
                        "--schema", topic + "-value", "--registry", url));
        if (topic.endsWith("PROTOBUF"))
            produce.add("--message=shop.Order");
        output(cluster, produce.toArray(String[]::new));

        assertThat(output(cluster, "consume", topic, "--until-end", "--registry", url)).as(topic)
                .isEqualTo(THEIRS + OURS);
        String raw = output(cluster, "consume", topic, "--until-end", "--json");
        assertThat(raw.contains("__value_schema_id")).as(topic).isEqualTo(topic.startsWith("header"));
        Files.writeString(file, raw);
    }

    private static String output(ServerCluster cluster, String... words) {
        Command.Ended ended = InProcessCommand.execute(cluster, words);
        assertThat(ended.exitCode()).as("%s: %s", String.join(" ", words), ended).isZero();
        return ended.out();
    }

    private static Command installed() throws Exception {
        try {
            return new ForeignClients(DISTRIBUTION, ROOT.resolve("testing/system/src/test/clients"),
                    Files.createDirectories(DISTRIBUTION.resolveSibling("clients"))).serializers();
        } catch (NotInstalled reason) {
            throw new TestAbortedException(reason.getMessage());
        }
    }
}

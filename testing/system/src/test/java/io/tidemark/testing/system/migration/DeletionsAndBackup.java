package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes and checks what clusters store from level 4 on: a deleted topic that is kept, a protected topic, the broker's
 * copy of the metadata, and a backup.
 */
record DeletionsAndBackup(ShopCluster cluster) {
    static final int LEVEL = 4;
    static final String FOLDER = "backup";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DELETED = "shop-deleted";
    private static final String PROTECTED = "shop-protected";
    private static final String METADATA_COPY = ".tidemark_metadata";
    private static final List<String> VALUES = IntStream.range(0, 5).mapToObj(each -> "value " + each)
            .toList();

    /** Nothing expires for a century, and only commands make points. */
    private static final String SETTINGS = """
            deleted.topic.retention.ms=3000000000000
            backup.passphrase=the passphrase of a test
            backup.interval.ms=0
            backup.retention.ms=-1
            backup.url=""";

    /** Gives the node the backup below a directory, so it must not have started yet. */
    static DeletionsAndBackup of(ShopCluster cluster, Path directory) throws IOException {
        Files.writeString(configFile(cluster),
                SETTINGS + Files.createDirectories(directory.resolve(FOLDER)).toUri() + "\n",
                StandardOpenOption.APPEND);
        return new DeletionsAndBackup(cluster);
    }

    private static Path configFile(ShopCluster cluster) {
        return cluster.nodes().directory(1).resolve("server.properties");
    }

    void writeTopics() throws Exception {
        cluster.run("topics create " + DELETED + " --partitions 1");
        cluster.run(
                "topics create " + PROTECTED + " --partitions 1 --config deletion.protection.enable=true");
        produce(DELETED);
        produce(PROTECTED);
        cluster.run("topics delete " + DELETED + " --yes");
    }

    /** Returns the point's name. */
    String createPoint() throws IOException {
        return JSON.readTree(cluster.run("backup create --json")).required("point").asText();
    }

    /** Plans a recovery of the stopped node without its metadata log, which changes nothing. */
    void requireCopyOfMetadata() throws IOException {
        Path log = cluster.nodes().metadataLog(1);
        Path aside = Files.move(log, cluster.directory().resolve("metadata-log"));
        Command.Ended plan = InProcessCommand
                .execute(new String[] {"quorum", "recover", configFile(cluster).toString(), "--dry-run"});
        Files.move(aside, log);
        assertThat(plan.exitCode()).as(plan.toString()).isZero();
        assertThat(plan.out()).contains(METADATA_COPY);
    }

    void requireStateOfTopics() throws Exception {
        assertThat(cluster.execute("topics delete " + PROTECTED + " --yes").err())
                .contains("deletion.protection.enable");
        cluster.run("topics undelete " + DELETED);
        for (String topic : List.of(DELETED, PROTECTED))
            assertThat(TopicContents.read(cluster.user("shop"), topic, _ -> true)).extracting(Row::value)
                    .containsExactlyElementsOf(VALUES);
    }

    /**
     * Adds a point to the stored ones, verifies each, and returns the name of the last stored one.
     *
     * @param beginsHistory whether the writer has recorded its disks, so that this node is known to be a copy
     */
    String continueBackup(boolean beginsHistory) throws Exception {
        String added = createPoint();
        List<JsonNode> points = new ArrayList<>();
        for (String line : cluster.run("backup list --json").lines().toList())
            points.add(JSON.readTree(line));
        List<String> stored = points.stream().map(each -> each.required("point").asText())
                .filter(name -> !name.equals(added)).sorted().toList();
        String history = stored.getFirst().substring(0, stored.getFirst().indexOf('-'));
        assertThat(stored).containsExactly(history + "-1", history + "-2");
        assertThat(added).matches(beginsHistory ? "\\w+-1" : history + "-3");
        for (JsonNode each : points) {
            String name = each.required("point").asText();
            cluster.run("backup verify --point " + name);
            if (!name.endsWith("-1"))
                assertThat(each.required("uploadedBytes").asLong())
                        .as("the upload of the incremental " + name)
                        .isLessThan(each.required("bytes").asLong());
        }
        return stored.getLast();
    }

    private void produce(String topic) throws Exception {
        try (var producer = new KafkaProducer<>(cluster.admin(), new StringSerializer(),
                new StringSerializer())) {
            for (String value : VALUES)
                producer.send(new ProducerRecord<>(topic, "key", value)).get();
        }
    }
}

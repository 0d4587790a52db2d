package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.TieredCluster;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and lists what clusters store from level 3 on: schemas, a paused mirror's copy, and a promoted topic. */
record SchemasAndMirror(ShopCluster cluster, URI registry) {
    static final int LEVEL = 3;

    private static final String COPY = "shop-copy";
    private static final String PROMOTED = "shop-promoted";
    private static final List<String> TOPICS = List.of(COPY, PROMOTED);
    private static final int RECORDS = 5;

    /** Gives the node a registry, so it must not have started yet. */
    static SchemasAndMirror of(ShopCluster cluster) throws IOException {
        URI registry = URI.create("http://127.0.0.1:" + FreePorts.take(1).getFirst());
        Files.writeString(cluster.nodes().directory(1).resolve("server.properties"),
                "http.listener=" + registry + "\n", StandardOpenOption.APPEND);
        return new SchemasAndMirror(cluster, registry);
    }

    void write(NodeLauncher ofSource) throws Exception {
        for (String type : List.of("int", "long"))
            cluster.run("schemas register --registry " + registry + " amounts-value "
                    + Files.writeString(cluster.directory().resolve("amount.avsc"), '"' + type + '"'));
        cluster.run("topics create amounts --config confluent.value.schema.validation=true");
        try (ShopCluster source = ShopCluster.create(cluster.directory().resolve("source"), 1, false,
                ofSource)) {
            source.nodes().startAll();
            for (String topic : TOPICS)
                produce(source, topic);
            cluster.run("mirror create old --from " + source.nodes().bootstrapServers());
            TieredCluster.await("the copies exist",
                    () -> TOPICS.stream().allMatch(cluster.run("topics list")::contains));
            for (String topic : TOPICS)
                TopicContents.read(cluster.user("shop"), topic, rows -> rows.size() == RECORDS);
            cluster.run("mirror promote old --topics " + PROMOTED + " --yes");
            cluster.run("mirror pause old");
        }
    }

    List<String> contents() throws IOException {
        List<String> lines = new ArrayList<>(
                cluster.run("schemas export --registry " + registry).lines().toList());
        for (String topic : TOPICS)
            for (Row row : TopicContents.read(cluster.user("shop"), topic, _ -> true))
                lines.add(
                        "mirrored %s %d %d %s".formatted(topic, row.offset(), row.timestamp(), row.value()));
        return lines;
    }

    void requireStateOfMirror() throws Exception {
        assertThat(cluster.execute("mirror status old").out()).contains("paused");
        assertThatThrownBy(() -> produce(cluster, COPY)).hasMessageContaining("read-only");
        produce(cluster, PROMOTED);
    }

    private static void produce(ShopCluster to, String topic) throws Exception {
        try (var producer = new KafkaProducer<>(to.admin(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++)
                producer.send(new ProducerRecord<>(topic, 0, "key", "value " + i)).get();
        }
    }
}

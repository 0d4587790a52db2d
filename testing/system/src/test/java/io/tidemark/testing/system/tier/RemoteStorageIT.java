package io.tidemark.testing.system.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.S3Bucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import io.tidemark.testing.system.tier.NumberedRecords.Numbered;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of topics in a bucket: a cluster fills it and is destroyed, and another one continues from it. */
class RemoteStorageIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int RECORDS = 1_500;
    private static final int KEYS = 20;
    private static final NumberedRecords EVENTS = new NumberedRecords(new TopicPartition("events", 0),
            RECORDS);
    private static final NumberedRecords STATES = new NumberedRecords(new TopicPartition(".uploads", 0),
            KEYS);
    private static final Map<TopicPartition, OffsetAndMetadata> COMMITTED = Map.of(EVENTS.partition(),
            new OffsetAndMetadata(700, "a note"), STATES.partition(), new OffsetAndMetadata(5));
    private static final String QUICK = """
            remote.log.manager.task.interval.ms=300
            log.retention.check.interval.ms=500
            offsets.topic.num.partitions=3
            share.coordinator.state.topic.num.partitions=1
            """;

    @TempDir
    Path directory;

    private List<Numbered> events = List.of();
    private List<Numbered> states = List.of();

    @Test
    void aDestroyedClusterIsRestoredFromItsBucket() throws Exception {
        try (S3Bucket bucket = new S3Bucket(directory.resolve("s3"));
                TieredCluster second = cluster("second", bucket.settings() + TidemarkCluster.PATIENT)) {
            try (TieredCluster first = cluster("first", bucket.settings() + "log.retention.ms=-1")) {
                fill(first);
                aShareGroupBeginsInTheBucket(first);
                assertThat(first.output("tier", "status", "events"))
                        .containsPattern("events +0 +\\d +0-1499 .* current");
                assertThat(second.run("tier", "restore").err()).contains("Two clusters cannot share a topic");
            }
            await("the first cluster counts as gone",
                    () -> second.run("tier", "restore", "--dry-run").exitCode() == 0);
            assertThat(get(second.admin().listTopics().names())).isEmpty();
            assertThat(second.output("tier", "restore"))
                    .contains("Restored 2 topics and the offsets of 1 group");
            compare(second);
            sweep(second, bucket);
            get(second.admin().deleteTopics(List.of("events")).all());
            assertThat(second.run("tier", "sweep", "--abandon", "events", "--yes").err())
                    .contains("topics purge");
            second.output("topics", "undelete", "events");
            EVENTS.readAll(second, RECORDS + 200);

            second.output("topics", "delete", "events", ".uploads", "--purge", "--yes");
            await("only the offsets of the first cluster are left", () -> bucket.names().stream()
                    .allMatch(each -> isRegistration(each) || each.startsWith("catalog/offsets/")
                            || each.startsWith("catalog/clusters/")));
            second.output("tier", "sweep", "--min-age", "0s", "--yes");
            await("nothing of the topics is left in the bucket",
                    () -> bucket.names().stream().allMatch(RemoteStorageIT::isRegistration));
        }
    }

    private static boolean isRegistration(String object) {
        return object.equals("catalog/identity") || object.startsWith("catalog/writers/")
                || object.startsWith("catalog/probes/");
    }

    private TieredCluster cluster(String name, String settings) throws Exception {
        return new TieredCluster(directory.resolve(name), LAUNCHER, QUICK + settings);
    }

    private static NewTopic topic(NumberedRecords records, String cleanupPolicy) {
        return new NewTopic(records.partition().topic(), Map.of(0, List.of(1, 2, 3))).configs(Map.of(
                "remote.storage.enable", "true", "segment.bytes", "" + SEGMENT_BYTES, "segment.ms", "2000",
                "local.retention.bytes", "" + SEGMENT_BYTES, "file.delete.delay.ms", "100", "cleanup.policy",
                cleanupPolicy, "min.cleanable.dirty.ratio", "0.01"));
    }

    /** Writes more than the nodes keep on their disks, and kills the leader meanwhile. */
    private void fill(TieredCluster cluster) throws Exception {
        get(cluster.admin().createTopics(List.of(topic(EVENTS, "delete"), topic(STATES, "compact"))).all());
        get(cluster.admin().alterConsumerGroupOffsets("billing", COMMITTED).all());
        EVENTS.write(cluster, 0, RECORDS / 3);
        cluster.nodes().process(1).kill();
        EVENTS.write(cluster, RECORDS / 3, RECORDS);
        STATES.write(cluster, 0, RECORDS / 3);
        cluster.nodes().start(1);
        PreferredLeaders.restore(cluster.admin());
        await("all is stored",
                () -> cluster.isAllStored(EVENTS.partition()) && cluster.isAllStored(STATES.partition()));
        for (int node : cluster.nodes().nodes())
            await("little is left on node " + node,
                    () -> cluster.bytesOnDisk(node, EVENTS.partition()) < 4 * SEGMENT_BYTES);
        events = EVENTS.readAll(cluster, RECORDS);
        states = STATES.read(cluster);
    }

    private static void aShareGroupBeginsInTheBucket(TieredCluster cluster) throws Exception {
        cluster.set(ConfigResource.Type.GROUP, "queue", "share.auto.offset.reset", "earliest");
        Map<String, Object> settings = new HashMap<>(cluster.servers());
        settings.put("group.id", "queue");
        try (KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(settings,
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("events"));
            List<Long> offsets = new ArrayList<>();
            await("the share group gets records", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> offsets.add(each.offset()));
                return !offsets.isEmpty();
            });
            assertThat(offsets).startsWith(0L);
        }
    }

    private void compare(TieredCluster cluster) throws Exception {
        assertThat(EVENTS.read(cluster)).isEqualTo(events);
        await("the bucket has one record of each key", () -> STATES.read(cluster).size() == KEYS);
        assertThat(STATES.read(cluster)).isEqualTo(states.subList(states.size() - KEYS, states.size()));
        assertThat(get(cluster.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()))
                .isEqualTo(COMMITTED);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "events");
        assertThat(get(cluster.admin().describeConfigs(List.of(topic)).all())).extractingByKey(topic)
                .satisfies(config -> {
                    assertThat(config.get("segment.ms").value()).isEqualTo("2000");
                    assertThat(config.get("retention.ms").value()).as("a default of the first cluster")
                            .isEqualTo("-1");
                });
        EVENTS.write(cluster, RECORDS, RECORDS + 200);
        EVENTS.readAll(cluster, RECORDS + 200);
    }

    private static void sweep(TieredCluster cluster, S3Bucket bucket) throws Exception {
        String stored = bucket.names().stream().filter(each -> each.startsWith("topics/events/")).findFirst()
                .orElseThrow();
        List<String> orphans = List.of(
                stored.substring(0, stored.lastIndexOf('/')) + "/00000000000000000007-0-0000002a.log",
                "topics/gone/AQAAAAAAAAAAAAAAAAAAAQ/0/00000000000000000000-0-0000002a.log");
        orphans.forEach(bucket::put);
        assertThat(cluster.output("tier", "sweep", "--dry-run")).contains("This would delete 1 object",
                "in no manifest");
        assertThat(bucket.names()).containsAll(orphans);
        assertThat(cluster.output("tier", "sweep", "--min-age", "0s", "--yes")).contains("Deleted 1 object");
        assertThat(bucket.names()).as("a topic that is merely unknown").contains(orphans.getLast());
        assertThat(cluster.output("tier", "sweep", "--abandon", "AQAAAAAAAAAAAAAAAAAAAQ", "--yes"))
                .contains("Deleted 1 object");
        assertThat(bucket.names()).doesNotContainAnyElementsOf(orphans);
        EVENTS.readAll(cluster, RECORDS + 200);
    }
}

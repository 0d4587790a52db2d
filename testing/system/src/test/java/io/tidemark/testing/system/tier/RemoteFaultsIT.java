package io.tidemark.testing.system.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.S3Bucket;
import io.tidemark.testing.cluster.TieredCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are killed while they upload, and the store fails and is away, while a producer writes. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class RemoteFaultsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final NumberedRecords EVENTS = new NumberedRecords(new TopicPartition("events", 0), 1);
    private static final int SEGMENT_BYTES = 20 << 20;
    private static final Pattern SEGMENTS = Pattern.compile("\"remoteSegments\":(\\d+)");
    private static final int ROUND = 6_000;
    private static final Duration OUTAGE = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private int written;

    @Test
    void nothingIsLostAndNoOrphanStays(TestReporter reporter) throws Exception {
        try (S3Bucket bucket = new S3Bucket(directory.resolve("s3"));
                TieredCluster cluster = new TieredCluster(directory, LAUNCHER,
                        bucket.settings() + "remote.log.manager.task.interval.ms=500")) {
            get(cluster.admin().createTopics(List.of(new NewTopic("events", 1, (short) 3).configs(Map.of(
                    "remote.storage.enable", "true", "segment.bytes", "" + SEGMENT_BYTES, "segment.ms",
                    "20000",
                    "local.retention.bytes", "1", "file.delete.delay.ms", "100")))).all());
            for (int node : cluster.nodes().nodes())
                killWhileItUploads(cluster, bucket, node);
            bucket.failEvery(3);
            write(cluster, 2 * ROUND);
            await("all is stored", () -> cluster.isAllStored(EVENTS.partition()));
            EVENTS.readAll(cluster, written);
            bucket.failEvery(0);
            writeThroughAnOutage(cluster, bucket);
            await("all is stored", () -> cluster.isAllStored(EVENTS.partition()));
            await("each broker has tried the store again",
                    () -> cluster.run("tier", "status").exitCode() == 0);
            assertThat(bucket.incompleteUploads()).as("uploads of killed nodes").isPositive();
            String swept = cluster.output("tier", "sweep", "--min-age", "1m", "--yes");
            assertThat(bucket.incompleteUploads()).isZero();
            EVENTS.readAll(cluster, written);
            requireOnlyListedObjects(cluster, bucket);
            reporter.publishEntry(
                    written + " records, " + bucket.failures() + " refused requests; " + swept.strip());
        }
    }

    private void write(TieredCluster cluster, int records) throws Exception {
        EVENTS.write(cluster, written, written + records);
        written += records;
    }

    /** Makes a node the leader, and kills it when it has begun an upload in parts. */
    private void killWhileItUploads(TieredCluster cluster, S3Bucket bucket, int node) throws Exception {
        List<Integer> replicas = List.of(node, node % 3 + 1, (node + 1) % 3 + 1);
        get(cluster.admin().alterPartitionReassignments(
                Map.of(EVENTS.partition(), Optional.of(new NewPartitionReassignment(replicas)))).all());
        await(node + " leads", () -> {
            get(cluster.admin().electLeaders(ElectionType.PREFERRED, Set.of(EVENTS.partition()))
                    .partitions());
            return get(cluster.admin().describeTopics(List.of("events")).allTopicNames()).values().stream()
                    .map(each -> each.partitions().getFirst())
                    .allMatch(each -> each.isr().size() == 3 && each.leader().id() == node);
        });
        bucket.beforeNextPart(cluster.nodes().process(node)::kill);
        write(cluster, ROUND);
        await(node + " is killed", () -> !cluster.nodes().process(node).isAlive());
        cluster.nodes().start(node);
        PreferredLeaders.restore(cluster.admin());
    }

    private void writeThroughAnOutage(TieredCluster cluster, S3Bucket bucket) throws Exception {
        bucket.goAway();
        for (long end = System.nanoTime() + OUTAGE.toNanos(); System.nanoTime() < end; Pause.ms(5_000))
            write(cluster, ROUND / 30);
        assertThat(cluster.run("explain", "topic", "events").out()).contains("The remote storage fails for",
                "events-0");
        assertThat(cluster.run("tier", "status").out()).contains("failing");
        bucket.comeBack();
    }

    private static void requireOnlyListedObjects(TieredCluster cluster, S3Bucket bucket) throws Exception {
        Matcher listed = SEGMENTS.matcher(cluster.output("tier", "status", "--json"));
        assertThat(listed.find()).isTrue();
        assertThat(bucket.names())
                .filteredOn(each -> each.startsWith("topics/") && !each.endsWith(".snapshot"))
                .hasSize(3 + 2 * Integer.parseInt(listed.group(1)));
    }
}

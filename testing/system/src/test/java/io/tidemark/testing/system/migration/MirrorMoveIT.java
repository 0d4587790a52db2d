package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.migration.MirrorsPage.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves running applications from three secured nodes of Kafka to three of Tidemark, while a node of each is killed. The
 * campaign of clients starts from Kafka 3.9.
 */
@Tag(Campaign.CLIENTS)
@Tag(Campaign.PROCESSES)
@Campaign.Only
class MirrorMoveIT {
    private static final Path KAFKA = Campaign.isRunning(Campaign.CLIENTS)
            ? SecuredKafka.KAFKA_3 : SecuredKafka.KAFKA_4;
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS
            + "default.replication.factor=3\ngroup.initial.rebalance.delay.ms=0\n";
    private static final Pattern PROMOTED = Pattern
            .compile("\"topic\":\"(.+)\",\"partition\":(\\d+),\"offset\":(\\d+)");

    @TempDir
    Path directory;

    @Test
    void allBatchesAreEqualAndEachApplicationContinuesAtItsRecord() throws Exception {
        try (SecuredKafka kafka = SecuredKafka.start(directory.resolve("old"), KAFKA, 3, "");
                TidemarkCluster ours = TidemarkCluster.create(directory.resolve("new"),
                        ChosenServers.script("tidemark"), 3, SETTINGS);
                MigrationWorkload workload = new MigrationWorkload(directory)) {
            MirrorsPage page = start(ours, kafka);
            MigrationWorkload.createTopics(kafka.adminSettings(), 3);
            workload.start(kafka.userSettings());
            workload.keepWriting();

            assertThat(page.repeatUntilGood(Section.CREATE))
                    .contains("user '" + SecuredKafka.USER + "'", "3 ACLs, 1 quota")
                    .doesNotContain(SecuredKafka.PASSWORD);
            kafka.addPassword(ours);
            assertThat(page.repeatUntilGood(Section.WATCH)).contains("old: copying", "Would wait")
                    .doesNotContain(SecuredKafka.PASSWORD);

            // Broker 1 is the one that copies the metadata.
            ours.process(1).kill();
            kafka.cluster().process(3).kill();
            workload.keepWriting();
            ours.start(1);
            PreferredLeaders.restore(kafka.adminSettings(ours.bootstrapServers()));
            page.repeatUntilGood(Section.WATCH);
            workload.keepWriting();

            promote(page, workload, ours);
            compareBatches(kafka.cluster(), ours);
            assertThat(access(kafka.adminSettings(ours.bootstrapServers())))
                    .isEqualTo(access(kafka.adminSettings()));
            kafka.cluster().close();

            workload.start(kafka.userSettings(ours.bootstrapServers()));
            workload.keepWriting();
            workload.verify();
        }
    }

    private MirrorsPage start(TidemarkCluster ours, SecuredKafka kafka) throws Exception {
        for (int node : ours.nodes())
            kafka.secure(ours.directory(node).resolve("server.properties"));
        ours.startAll();
        Map<String, Object> source = new HashMap<>(kafka.adminSettings());
        // The nodes have another working directory, so only the command finds this file.
        Files.writeString(directory.resolve("kafka.pem"),
                String.valueOf(source.remove("ssl.truststore.certificates")));
        source.put("ssl.truststore.location", "kafka.pem");
        SecuredKafka.write(directory.resolve("kafka.properties"), source);
        Map<String, Object> target = new HashMap<>(kafka.adminSettings(ours.bootstrapServers()));
        target.put("request.timeout.ms", "30000");
        SecuredKafka.write(directory.resolve("tidemark.properties"), target);
        return new MirrorsPage(directory, ours, Map.of("kafka-1", kafka.cluster()));
    }

    /** Streams stops last: its group holds the promotion back if a busy machine stalls the producers. */
    private void promote(MirrorsPage page, MigrationWorkload workload, TidemarkCluster ours)
            throws Exception {
        Path err = directory.resolve("promote.err");
        Process promotion = page.command(Section.PROMOTE).start(directory.resolve("promote.out"), err);
        try {
            ours.process(2).await("the promotion waits",
                    () -> !promotion.isAlive() || contentOf(err.toFile()).contains("Waiting"));
            workload.stopWriters();
            long producersStopped = System.nanoTime();
            assertThat(promotion.isAlive()).as(Files.readString(err)).isTrue();
            workload.stop();
            long streamsStopped = System.nanoTime();
            assertThat(promotion.waitFor(3, TimeUnit.MINUTES)).as(Files.readString(err)).isTrue();
            assertThat(promotion.exitValue()).as(Files.readString(err)).isZero();
            System.out.printf(
                    "mirror: promoted %.1f s after the last writer stopped (target: 5 s), %.1f s after the first%n",
                    (System.nanoTime() - streamsStopped) / 1e9, (System.nanoTime() - producersStopped) / 1e9);
        } finally {
            promotion.descendants().forEach(ProcessHandle::destroyForcibly);
            promotion.destroyForcibly();
        }
    }

    private void compareBatches(ServerCluster kafka, ServerCluster ours) throws Exception {
        Map<String, Integer> compared = new TreeMap<>();
        for (Matcher line = PROMOTED.matcher(Files.readString(directory.resolve("promoted.jsonl"))); line
                .find();) {
            String topic = line.group(1);
            for (int node : ours.nodes())
                compared.merge(topic,
                        EqualBatches.await(kafka.logDirectory(1), ours.logDirectory(node),
                                new TopicPartition(topic, Integer.parseInt(line.group(2))),
                                Long.parseLong(line.group(3)),
                                topic.equals(MigrationWorkload.STOCK) || topic.endsWith("-repartition")),
                        Integer::sum);
        }
        System.out.println("mirror: equal batches on three replicas: " + compared);
        assertThat(compared).as("four topics, and two of Streams").hasSize(6)
                .hasEntrySatisfying(MigrationWorkload.STOCK, count -> assertThat(count).isPositive());
    }

    private static List<Object> access(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            return List.of(Set.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()),
                    admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get());
        }
    }
}

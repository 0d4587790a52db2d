package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.migration.AdoptionPage.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adopts three secured nodes under applications that keep running. Two nodes stop in good order, and the last, which
 * then has no quorum, is killed; the campaign of processes kills all.
 */
@Tag(Campaign.CLIENTS)
@Tag(Campaign.PROCESSES)
class AdoptionIT {
    private static final boolean KILLS_ALL = Campaign.isRunning(Campaign.PROCESSES);

    @TempDir
    Path directory;

    @Test
    void recordsOffsetsAndRightsAreAsBeforeAndTheClientsContinue() throws Exception {
        try (SecuredKafka kafka = SecuredKafka.start(directory, AdoptionPage.KAFKA, 3,
                TidemarkCluster.PATIENT + "min.insync.replicas=1\n");
                AdoptionPage page = new AdoptionPage(kafka.cluster().nodes().stream()
                        .map(node -> kafka.properties(node).getParent()).toList());
                MigrationWorkload workload = new MigrationWorkload(directory)) {
            MigrationWorkload.createTopics(kafka.adminSettings(), 3);
            workload.start(kafka.userSettings());
            workload.keepWriting();
            pauseCompaction(kafka.adminSettings());
            assertThat(page.run(Step.CHECK)).noneMatch(output -> output.contains(SecuredKafka.PASSWORD));
            Map<String, Object> before = describe(kafka.adminSettings());

            long stopping = System.nanoTime();
            for (int node : kafka.cluster().nodes()) {
                if (KILLS_ALL || node == 3)
                    kafka.cluster().process(node).kill();
                else
                    kafka.cluster().process(node).terminate(Duration.ofSeconds(30));
            }
            long stopped = System.nanoTime();
            page.adopt();
            long adopted = System.nanoTime();
            page.start();
            System.out.printf(
                    "adoption: stopped after %.1f s, adopted after %.1f s, serving after %.1f s (target: 60 s)%n",
                    (stopped - stopping) / 1e9, (adopted - stopping) / 1e9,
                    (System.nanoTime() - stopping) / 1e9);

            assertThat(describe(kafka.adminSettings())).isEqualTo(before);
            try (Admin user = Admin.create(kafka.userSettings())) {
                assertThatThrownBy(user.describeTopics(List.of("__consumer_offsets")).allTopicNames()::get)
                        .hasCauseInstanceOf(TopicAuthorizationException.class);
            }
            workload.keepWriting();
            workload.verify();
        }
    }

    /** A node that is killed while it replaces segments is refused until Kafka has completed that. */
    private static void pauseCompaction(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.TOPIC, MigrationWorkload.STOCK), List.of(
                            new AlterConfigOp(new ConfigEntry("min.compaction.lag.ms", "3600000"),
                                    AlterConfigOp.OpType.SET))))
                    .all().get();
        }
    }

    private static Map<String, Object> describe(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            Map<String, Object> state = new TreeMap<>(
                    Map.of("cluster", admin.describeCluster().clusterId().get(),
                            "acls", Set.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()),
                            "quotas", admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get(),
                            "users", admin.describeUserScramCredentials().all().get(),
                            "offsets", admin.listConsumerGroupOffsets(MigrationWorkload.LAGGING_GROUP)
                                    .partitionsToOffsetAndMetadata().get()));
            Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            for (TopicDescription topic : admin.describeTopics(names).allTopicNames().get().values())
                state.put(topic.name(),
                        List.of(topic.topicId(), configs(admin, topic.name()), topic.partitions().stream()
                                .map(each -> each.replicas().stream().map(node -> node.id()).toList())
                                .toList()));
            return state;
        }
    }

    private static Map<String, String> configs(Admin admin, String topic) throws Exception {
        return admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic))).all()
                .get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                        || each.name().equals("min.insync.replicas"))
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }
}

package io.tidemark.testing.system.commands;

import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster grows to two brokers. It sets the factor of the offsets topic, but not that of the transaction log. */
class InternalTopicsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS
            + "offsets.topic.replication.factor=2";

    @Test
    @Timeout(180)
    void setFactorWaitsForBrokersAndDefaultFactorFollowsThem(@TempDir Path home) throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 1, SETTINGS)) {
            cluster.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.fenceProducers(List.of("payments")).all().get();
                Future<?> offsets = admin.listConsumerGroupOffsets("billing").all();
                awaitProblem(cluster, "Start more brokers, or lower offsets.topic.replication.factor");

                cluster.start(cluster.addBroker());
                offsets.get();
                awaitTwoInSync(admin, Topic.TRANSACTION_STATE_TOPIC_NAME);
                awaitTwoInSync(admin, Topic.GROUP_METADATA_TOPIC_NAME);
            }
            InProcessCommand.run(cluster, "reassign run --topics __consumer_offsets --replicas 1".split(" "));
            String remedy = "reassign run --topics __consumer_offsets --replicas 2 --throttle 50MB";
            awaitProblem(cluster, remedy);
            InProcessCommand.run(cluster, remedy.split(" "));
            InProcessCommand.await(cluster,
                    ended -> ended.exitCode() == 0 && !ended.out().contains("Balance:"),
                    "cluster", "status");
        }
    }

    private static void awaitProblem(TidemarkCluster cluster, String text) throws InterruptedException {
        InProcessCommand.await(cluster, ended -> ended.exitCode() == 1 && ended.out().contains(text),
                "cluster",
                "status");
    }

    private static void awaitTwoInSync(Admin admin, String topic) throws Exception {
        Polling polling = new Polling();
        while (!admin.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                .flatMap(each -> each.partitions().stream()).allMatch(each -> each.isr().size() == 2))
            polling.pause();
    }
}

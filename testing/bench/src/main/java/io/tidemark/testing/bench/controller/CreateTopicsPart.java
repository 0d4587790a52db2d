package io.tidemark.testing.bench.controller;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates 100 topics of 20 partitions with three replicas, one request each and one after the other, on three Tidemark
 * nodes and on three of Apache Kafka. Only one of the clusters runs at a time. Both respond before their brokers have
 * created the logs, so it also measures until every replica has its log and every leader serves.
 */
public final class CreateTopicsPart implements Part {
    private static final int NODES = 3;
    private static final int TOPICS = 100;
    private static final int PARTITIONS = 20;
    private static final int WARM_UPS = 5;
    private static final int PATIENCE_S = 60;
    private static final int POLL_MS = 250;

    private record Creation(double answeredS, double servedS, double cpuS) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Creation kafka = measure(Clusters.kafka(directory, NODES));
        Creation tidemark = measure(Clusters.tidemark(directory, NODES));
        compare(figures, "create_topics", tidemark.answeredS(), kafka.answeredS());
        compare(figures, "create_topics_served", tidemark.servedS(), kafka.servedS());
        compare(figures, "create_topics_cpu", tidemark.cpuS(), kafka.cpuS());
    }

    private static void compare(Figures figures, String name, double tidemarkS, double kafkaS) {
        figures.put(name + "_s", tidemarkS);
        figures.put(name + "_kafka_s", kafkaS);
        figures.put(name + "_speedup", kafkaS / tidemarkS);
    }

    private static Creation measure(ServerCluster cluster) throws Exception {
        try (cluster) {
            cluster.startAll();
            try (Admin admin = Clusters.admin(cluster.bootstrapServers())) {
                create(cluster, admin, 0, WARM_UPS);
                return create(cluster, admin, WARM_UPS, WARM_UPS + TOPICS);
            }
        }
    }

    private static Creation create(ServerCluster cluster, Admin admin, int from, int to) throws Exception {
        double cpuBeforeS = ProcessCost.of(cluster).cpuS();
        long begin = System.nanoTime();
        for (int topic = from; topic < to; topic++)
            admin.createTopics(List.of(new NewTopic(name(topic), PARTITIONS, (short) NODES))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        double answeredS = secondsSince(begin);
        awaitLogs(cluster, admin, to * PARTITIONS * NODES);
        awaitLeaders(admin, from, to);
        return new Creation(answeredS, secondsSince(begin), ProcessCost.of(cluster).cpuS() - cpuBeforeS);
    }

    private static void awaitLogs(ServerCluster cluster, Admin admin, int count) throws Exception {
        long begin = System.nanoTime();
        while (countLogs(cluster, admin) < count) {
            if (secondsSince(begin) > PATIENCE_S)
                throw new AssertionError("not all logs exist after " + PATIENCE_S + " s");
            Pause.ms(POLL_MS);
        }
    }

    private static int countLogs(ServerCluster cluster, Admin admin) throws Exception {
        return admin.describeLogDirs(cluster.nodes()).allDescriptions().get(PATIENCE_S, TimeUnit.SECONDS)
                .values().stream().flatMap(directories -> directories.values().stream())
                .mapToInt(directory -> directory.replicaInfos().size()).sum();
    }

    /** The client repeats the lookup of an offset until the partition's leader answers it. */
    private static void awaitLeaders(Admin admin, int from, int to) throws Exception {
        Map<TopicPartition, OffsetSpec> lookups = new HashMap<>();
        for (int topic = from; topic < to; topic++) {
            for (int partition = 0; partition < PARTITIONS; partition++)
                lookups.put(new TopicPartition(name(topic), partition), OffsetSpec.latest());
        }
        admin.listOffsets(lookups).all().get(PATIENCE_S, TimeUnit.SECONDS);
    }

    private static String name(int topic) {
        return "topic-" + topic;
    }

    private static double secondsSince(long beginNanos) {
        return (System.nanoTime() - beginNanos) / 1e9;
    }
}

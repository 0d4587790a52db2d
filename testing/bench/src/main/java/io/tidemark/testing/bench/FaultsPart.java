package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import io.tidemark.testing.cluster.WrittenRecords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** Injects one kind of fault repeatedly while records are written; see {@link FaultsBench}. */
final class FaultsPart implements Part {
    /** Selects the node that a fault is injected into. */
    enum Target {
        ACTIVE,
        NOT_ACTIVE,
        ANY
    }

    /**
     * The rounds on one cluster.
     *
     * @param faultMs how long each fault lasts; longer than the failover
     */
    private record FaultSeries(String key, int rounds, int faultMs) {}

    /** Of the partitions that the victim led, and of the others. */
    private record LongestPauses(double ledMs, double otherMs) {}

    static final String TOPIC = "faults";
    static final int PARTITIONS = 30;

    private static final int ROUNDS = Integer.getInteger("rounds", 20);
    private static final int KAFKA_ROUNDS = Integer.getInteger("kafka.rounds", 3);
    private static final int SETTLE_MS = Integer.getInteger("settle.ms", 500);
    private static final int NODES = 3;
    private static final int FAULT_MS = 5_000;
    private static final int KAFKA_FAULT_MS = 20_000;
    private static final int PATIENCE_MS = 60_000;

    private final String name;
    private final Target target;
    private final Fault fault;

    FaultsPart(String name, Target target, Fault fault) {
        this.name = name;
        this.target = target;
        this.fault = fault;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (Namespaces namespaces = fault.isCut() ? Namespaces.make(NODES) : Namespaces.none();
                TidemarkCluster cluster = fault.isCut() ? Clusters.tidemark(directory, NODES, namespaces)
                        : Clusters.tidemark(directory, NODES)) {
            run(new FaultSeries(name, ROUNDS, FAULT_MS), new Fault.Environment(cluster, namespaces), figures);
        }
        if (fault.isCut() || KAFKA_ROUNDS == 0)
            return;
        try (Namespaces none = Namespaces.none(); ServerCluster kafka = Clusters.kafka(directory, NODES)) {
            run(new FaultSeries(name + "_kafka", KAFKA_ROUNDS, KAFKA_FAULT_MS),
                    new Fault.Environment(kafka, none),
                    figures);
        }
    }

    private void run(FaultSeries series, Fault.Environment environment, Figures figures) throws Exception {
        // The connections of a hung node stay open, so only the client's timeout ends the wait.
        int requestTimeoutMs = fault == Fault.STOP ? SteadyProducer.SHORT_REQUEST_TIMEOUT_MS
                : SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS;
        environment.cluster().startAll();
        String servers = environment.cluster().bootstrapServers();
        CreatedTopics.create(servers, List.of(TOPIC), PARTITIONS, NODES);
        List<LongestPauses> rounds = new ArrayList<>();
        try (Admin admin = Clusters.admin(servers);
                SteadyProducer producer = new SteadyProducer(servers, TOPIC, PARTITIONS, requestTimeoutMs)) {
            for (int round = 0; round < series.rounds(); round++) {
                new TopicHealth(environment.cluster(), TOPIC).await(admin, PATIENCE_MS);
                rounds.add(round(series, environment, admin, producer, victim(admin, round)));
            }
            producer.finish();
            List<String> wrong = WrittenRecords.read(servers, TOPIC, PARTITIONS)
                    .compare(producer.acknowledgedNumbers());
            figures.put(series.key() + "_acknowledged", (double) producer.acknowledged());
            figures.put(series.key() + "_failed", producer.failures().size());
            figures.put(series.key() + "_wrong", wrong.size());
            System.err.println("bench faults: " + series.key() + " " + wrong + " " + producer.failures());
        }
        figures.putMedianAndMax(series.key() + "_led", rounds.stream().map(LongestPauses::ledMs).toList());
        figures.putMedianAndMax(series.key() + "_other",
                rounds.stream().map(LongestPauses::otherMs).toList());
    }

    private int victim(Admin admin, int round) throws Exception {
        int any = 1 + round % NODES;
        int active = admin.describeMetadataQuorum().quorumInfo().get(PATIENCE_MS, TimeUnit.MILLISECONDS)
                .leaderId();
        return switch (target) {
            case ACTIVE -> active;
            case NOT_ACTIVE -> any == active ? 1 + any % NODES : any;
            case ANY -> any;
        };
    }

    private LongestPauses round(FaultSeries series, Fault.Environment environment, Admin admin,
            SteadyProducer producer, int victim) throws Exception {
        Set<Integer> ledByVictim = ledBy(describe(admin), victim);
        Pause.ms(SETTLE_MS);
        producer.resetLongestPauses();
        fault.inject(environment, victim);
        Pause.ms(series.faultMs());
        Map<Integer, Double> pauses = producer.longestPausesMs();
        LongestPauses longest = new LongestPauses(longest(pauses, ledByVictim, true),
                longest(pauses, ledByVictim, false));
        System.err.printf("bench faults: %s of node %d: %.0f ms in what it led, %.0f ms elsewhere%n",
                series.key(), victim, longest.ledMs(), longest.otherMs());
        fault.remove(environment, victim);
        return longest;
    }

    private static double longest(Map<Integer, Double> pauses, Set<Integer> among, boolean within) {
        return pauses.entrySet().stream().filter(each -> among.contains(each.getKey()) == within)
                .mapToDouble(Map.Entry::getValue).max().orElse(0);
    }

    private static TopicDescription describe(Admin admin) throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get(30, TimeUnit.SECONDS).values()
                .iterator().next();
    }

    private static Set<Integer> ledBy(TopicDescription topic, int node) {
        Set<Integer> led = new HashSet<>();
        for (TopicPartitionInfo each : topic.partitions()) {
            if (each.leader() != null && each.leader().id() == node)
                led.add(each.partition());
        }
        return led;
    }
}

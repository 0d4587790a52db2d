package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.QuorumProbe;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import io.tidemark.testing.cluster.WrittenRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    static final String TOPIC = "faults";
    static final int PARTITIONS = 30;

    private static final int ROUNDS = Integer.getInteger("rounds", 20);
    private static final int NODES = 3;
    private static final int BEFORE_MS = 500;
    private static final int AFTER_MS = 5_000;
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
        List<Double> led = new ArrayList<>();
        List<Double> others = new ArrayList<>();
        // The connections of a hung node stay open, so only the client's timeout ends the wait; a node that is cut off
        // still responds to clients.
        int requestTimeoutMs = fault.isCut() ? SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS
                : SteadyProducer.SHORT_REQUEST_TIMEOUT_MS;
        try (Namespaces namespaces = fault.isCut() ? Namespaces.make(NODES) : Namespaces.none();
                TidemarkCluster cluster = fault.isCut() ? Clusters.tidemark(directory, NODES, namespaces)
                        : Clusters.tidemark(directory, NODES)) {
            cluster.startAll();
            Fault.Environment environment = new Fault.Environment(cluster, namespaces);
            CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, NODES);
            try (QuorumProbe probe = new QuorumProbe(cluster.controllers());
                    Admin admin = Clusters.admin(cluster.bootstrapServers());
                    SteadyProducer producer = new SteadyProducer(cluster.bootstrapServers(), TOPIC,
                            PARTITIONS, requestTimeoutMs)) {
                for (int round = 0; round < ROUNDS; round++)
                    round(environment, admin, producer, victim(probe, round), led, others);
                producer.finish();
                WrittenRecords written = WrittenRecords.read(cluster.bootstrapServers(), TOPIC, PARTITIONS);
                figures.put(name + "_acknowledged", (double) producer.acknowledged());
                figures.put(name + "_failed", producer.failures().size());
                figures.put(name + "_wrong", written.compare(producer.acknowledgedNumbers()).size());
                System.err.println(
                        "bench faults: " + name + " " + written.compare(producer.acknowledgedNumbers()) + " "
                                + producer.failures());
            }
        }
        note("led", led, figures);
        note("other", others, figures);
    }

    private int victim(QuorumProbe probe, int round) throws Exception {
        int any = 1 + round % NODES;
        if (target == Target.ANY)
            return any;
        Optional<QuorumProbe.Active> active = probe.active();
        for (long end = end(); active.isEmpty(); active = probe.active()) {
            if (System.nanoTime() > end)
                throw new AssertionError("no controller is active");
            Pause.ms(10);
        }
        if (target == Target.ACTIVE)
            return active.get().node();
        return any == active.get().node() ? 1 + any % NODES : any;
    }

    private static long end() {
        return System.nanoTime() + Duration.ofMillis(PATIENCE_MS).toNanos();
    }

    private void round(Fault.Environment environment, Admin admin, SteadyProducer producer, int victim,
            List<Double> led, List<Double> others) throws Exception {
        new TopicHealth(environment.cluster(), TOPIC).await(admin, PATIENCE_MS);
        Set<Integer> ledByVictim = ledBy(describe(admin), victim);
        Pause.ms(BEFORE_MS);
        producer.resetLongestPauses();
        fault.inject(environment, victim);
        Pause.ms(AFTER_MS);
        Map<Integer, Double> pauses = producer.longestPausesMs();
        led.add(longest(pauses, ledByVictim, true));
        others.add(longest(pauses, ledByVictim, false));
        System.err.printf("bench faults: %s of node %d: %.0f ms in what it led, %.0f ms elsewhere%n", name,
                victim, led.getLast(), others.getLast());
        fault.remove(environment, victim);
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

    private void note(String what, List<Double> times, Figures figures) {
        figures.putMedianAndMax(name + "_" + what, times);
        System.err.println("bench faults: " + name + " " + what + " "
                + times.stream().map(Math::round).toList());
    }
}

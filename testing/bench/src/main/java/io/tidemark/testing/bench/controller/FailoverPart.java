package io.tidemark.testing.bench.controller;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.MetadataWriter;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.QuorumProbe;
import io.tidemark.testing.cluster.QuorumProbe.Active;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Measures for how long no command is committed after the active controller is killed, hangs, or shuts down. Writes
 * through each of the three nodes, and takes the time from the fault until the acknowledgement of a command that was
 * sent after it through another node.
 */
public final class FailoverPart implements Part {
    private static final int ROUNDS = Integer.getInteger("rounds", 20);
    private static final int TRANSFERS = Math.max(1, ROUNDS / 2);
    private static final int PATIENCE_MS = 30_000;
    private static final int SETTLE_MS = 700;

    private final Map<Integer, MetadataWriter> writers = new HashMap<>();

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (TidemarkCluster cluster = Clusters.tidemark(directory, 3)) {
            cluster.startAll();
            CreatedTopics.create(cluster.bootstrapServers(), List.of("w-1", "w-2", "w-3"), 1, 3);
            try (QuorumProbe probe = new QuorumProbe(cluster.controllers())) {
                for (int node : cluster.nodes())
                    writers.put(node, new MetadataWriter(cluster.clientPort(node), "w-" + node));
                killing(cluster, probe, figures);
                hanging(cluster, probe, figures);
                stopping(cluster, probe, figures);
            } finally {
                for (MetadataWriter each : writers.values())
                    each.close();
            }
        }
    }

    /**
     * The time starts just before the kill. It ends with a command that was sent after the kill, so that no command
     * counts that the killed controller committed; another controller must be active by then.
     */
    private void killing(TidemarkCluster cluster, QuorumProbe probe, Figures figures) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Active active = agreed(probe);
            long at = System.nanoTime();
            cluster.process(active.node()).kill();
            times.add(msUntilNextCommit(active.node(), at, System.nanoTime()));
            requireSuccessor(probe, active);
            cluster.start(active.node());
            settle();
        }
        note("kill", times, figures);
    }

    private void hanging(TidemarkCluster cluster, QuorumProbe probe, Figures figures) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Active active = agreed(probe);
            ServerProcess process = cluster.process(active.node());
            long at = System.nanoTime();
            process.hang();
            try {
                times.add(msUntilNextCommit(active.node(), at, System.nanoTime()));
                requireSuccessor(probe, active);
            } finally {
                process.goOn();
            }
            settle();
        }
        note("stop", times, figures);
    }

    /**
     * Measures the longest time between two acknowledgements through the other nodes while the active controller shuts
     * down.
     */
    private void stopping(TidemarkCluster cluster, QuorumProbe probe, Figures figures) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < TRANSFERS; round++) {
            Active active = agreed(probe);
            long at = System.nanoTime();
            int exit = cluster.process(active.node()).terminate();
            if (exit != 0)
                throw new AssertionError(active + " ended with " + exit);
            settle();
            times.add(longestPauseMs(active.node(), at));
            requireSuccessor(probe, active);
            cluster.start(active.node());
            settle();
        }
        note("transfer", times, figures);
    }

    private static void note(String what, List<Double> times, Figures figures) {
        figures.putMedianAndMax(what, times);
        System.err.println("bench controller: " + what + " " + times.stream().map(Math::round).toList());
    }

    /** Waits until all controllers agree on the active one, and returns it. */
    private static Active agreed(QuorumProbe probe) throws Exception {
        long end = System.nanoTime() + Duration.ofMillis(PATIENCE_MS).toNanos();
        Optional<Active> active = probe.agreed();
        while (active.isEmpty()) {
            if (System.nanoTime() > end)
                throw new AssertionError("the controllers do not agree on who is active");
            Pause.ms(10);
            active = probe.agreed();
        }
        return active.get();
    }

    /** Waits for a later epoch, which proves that the fault hit the active controller. */
    private static void requireSuccessor(QuorumProbe probe, Active before) throws Exception {
        long end = System.nanoTime() + Duration.ofMillis(PATIENCE_MS).toNanos();
        while (probe.active().filter(now -> now.epoch() > before.epoch()).isEmpty()) {
            if (System.nanoTime() > end)
                throw new AssertionError(before + " was not affected by the fault: it has no successor");
            Pause.ms(10);
        }
    }

    private double msUntilNextCommit(int except, long fromNanos, long sentNanos) throws Exception {
        long end = System.nanoTime() + Duration.ofMillis(PATIENCE_MS).toNanos();
        while (System.nanoTime() < end) {
            OptionalLong first = othersThan(except).map(each -> each.firstAcknowledged(sentNanos))
                    .flatMapToLong(OptionalLong::stream).min();
            if (first.isPresent())
                return (first.getAsLong() - fromNanos) / 1e6;
            Pause.ms(2);
        }
        throw new AssertionError("nothing was committed for " + PATIENCE_MS + " ms; " + failures());
    }

    private double longestPauseMs(int except, long fromNanos) {
        List<Long> moments = othersThan(except).flatMap(each -> each.acknowledgedSince(fromNanos).stream())
                .sorted().toList();
        long longest = 0;
        long before = fromNanos;
        for (long moment : moments) {
            longest = Math.max(longest, moment - before);
            before = moment;
        }
        return longest / 1e6;
    }

    private Stream<MetadataWriter> othersThan(int node) {
        return writers.entrySet().stream().filter(each -> each.getKey() != node).map(Map.Entry::getValue);
    }

    private String failures() {
        StringBuilder text = new StringBuilder();
        writers.forEach(
                (node, writer) -> text.append(node).append(": ").append(writer.failures()).append(' '));
        return text.toString();
    }

    private static void settle() throws InterruptedException {
        Pause.ms(SETTLE_MS);
    }
}

package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.producers.FullBudgetPart;
import io.tidemark.testing.bench.producers.ProducerStatesLoad;
import io.tidemark.testing.bench.producers.ScalingPart;
import io.tidemark.testing.bench.producers.StateLoad;
import io.tidemark.testing.bench.producers.TransactionalIdsLoad;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Measures one node with 10 million producer states, or a million transactional ids, beside a tenth of them and with a
 * heap that is too small, also after {@code kill -9}. {@code -Dproducers=N}, {@code -Dpartitions=N} and {@code -Dids=N}
 * set the sizes, {@code -Dheap=SIZE} and {@code -Dsmall.heap=SIZE} the node's heaps. The arguments select parts by
 * name, and {@code --dir DIR} sets the directory.
 */
public final class ProducersBench {
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");

    /** How many times the cost of a tenth of the state all of it may have. */
    private static final int MAX_RATIO = 12;

    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final List<Targets.Target> targets = new ArrayList<>();

    private ProducersBench() {}

    public static void main(String[] arguments) throws Exception {
        ProducersBench bench = new ProducersBench();
        int partitions = Integer.getInteger("partitions", 100);
        bench.add("states", Integer.getInteger("producers", 100_000),
                producers -> new ProducerStatesLoad(producers, partitions));
        bench.add("ids", Integer.getInteger("ids", 1_000_000), TransactionalIdsLoad::new);
        new BenchmarkRunner("producers", ProducersBench.class, FLAGS, bench.parts, new Targets(bench.targets))
                .run(arguments);
    }

    private void add(String name, int size, IntFunction<StateLoad> loads) {
        parts.put(name, new ScalingPart(name, size, loads, System.getProperty("heap", "")));
        parts.put(name + "-small",
                new FullBudgetPart(name + "_small", loads.apply(size),
                        System.getProperty("small.heap", "256m")));
        for (String ratio : ScalingPart.COMPARED)
            targets.add(atMost(name + "_" + ratio + "_ratio", MAX_RATIO));
        targets.add(atMost(name + "_refused", 0));
        targets.add(atLeast(name + "_small_refused", 1));
        for (String run : List.of(name, name + "_small"))
            targets.addAll(List.of(atMost(run + "_fencings", 0), atMost(run + "_bystander_errors", 0)));
    }
}

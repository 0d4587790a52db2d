package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.producers.FullBudgetPart;
import io.tidemark.testing.bench.producers.ScalingPart;
import io.tidemark.testing.bench.producers.StateLoad;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** The parts and targets of a benchmark that fills one node with state. */
final class StateLoadSuite {
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");

    /** How many times the cost of a tenth of the state all of it may have. */
    private static final int MAX_RATIO = 12;

    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final List<Targets.Target> targets = new ArrayList<>();

    /** Adds the parts {@code NAME} and {@code NAME-small}. */
    void add(String name, int size, IntFunction<StateLoad> loads) {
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

    void run(String name, Class<?> main, String[] arguments) throws Exception {
        new BenchmarkRunner(name, main, FLAGS, parts, new Targets(targets)).run(arguments);
    }
}

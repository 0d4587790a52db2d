package io.tidemark.testing.bench.commands;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * What one run of a command took, in seconds.
 *
 * @param cpuS the user and system time of its processes, without the node's
 */
record CommandCost(double wallS, double cpuS) {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Runs a line of the shell, which must succeed. No other child of this process may end meanwhile. */
    static CommandCost of(Command shell, String line) throws IOException, InterruptedException {
        double beforeS = ProcessCost.endedChildrenCpuS();
        Stopwatch watch = new Stopwatch();
        Command.Ended ended = shell.with(line).run(PATIENCE);
        if (!ended.isGood())
            throw new IOException(line + " has failed: " + ended);
        return new CommandCost(watch.stop().wallS(), ProcessCost.endedChildrenCpuS() - beforeS);
    }

    /** Runs two commands in turns, and adds the figures {@code KEY_s} and {@code KEY_cpu_s}. */
    static void compare(Figures figures, String key, Callable<CommandCost> subject, String baselineName,
            Callable<CommandCost> baseline) throws Exception {
        List<Pair<CommandCost>> rounds = new ArrayList<>();
        while (rounds.size() < ROUNDS)
            rounds.add(new Pair<>(subject.call(), baseline.call()));
        figures.put(key + "_s", baselineName, rounds, CommandCost::wallS);
        figures.put(key + "_cpu_s", baselineName, rounds, CommandCost::cpuS);
    }

    /** Runs a command as often, and adds the medians under the same keys. */
    static void measure(Figures figures, String key, Callable<CommandCost> subject) throws Exception {
        List<CommandCost> rounds = new ArrayList<>();
        while (rounds.size() < ROUNDS)
            rounds.add(subject.call());
        figures.put(key + "_s", Figures.median(rounds, CommandCost::wallS));
        figures.put(key + "_cpu_s", Figures.median(rounds, CommandCost::cpuS));
    }
}

package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The resources of one or more processes, as {@code /proc} reports them.
 *
 * @param threads the number of threads
 * @param rssMb resident memory, in MiB
 * @param cpuS user and system time since the start, in seconds
 */
public record ProcessCost(int threads, double rssMb, double cpuS) {
    private static final double TICKS_PER_S = 100;

    /** Reads the resources of a running process. */
    public static ProcessCost of(long pid) throws IOException {
        int threads = 0;
        double rssMb = 0;
        for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            if (line.startsWith("Threads:"))
                threads = (int) number(line);
            if (line.startsWith("VmRSS:"))
                rssMb = number(line) / 1024;
        }
        return new ProcessCost(threads, rssMb, cpuS(Files.readString(Path.of("/proc/" + pid + "/stat"))));
    }

    /** Returns the user and system time in the {@code stat} file of a process or thread, in seconds. */
    public static double cpuS(String stat) {
        return userAndSystemS(stat, 11);
    }

    /** Returns the user and system time of this process's children that have ended, in seconds. */
    public static double endedChildrenCpuS() throws IOException {
        return userAndSystemS(Files.readString(Path.of("/proc/self/stat")), 13);
    }

    private static double userAndSystemS(String stat, int userField) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[userField]) + Long.parseLong(fields[userField + 1])) / TICKS_PER_S;
    }

    /** Adds up the resources of all nodes, which must be running. */
    public static ProcessCost of(ServerCluster cluster) throws IOException {
        ProcessCost sum = new ProcessCost(0, 0, 0);
        for (int node : cluster.nodes()) {
            ProcessCost one = of(cluster.process(node).pid());
            sum = new ProcessCost(sum.threads + one.threads, sum.rssMb + one.rssMb, sum.cpuS + one.cpuS);
        }
        return sum;
    }

    private static double number(String line) {
        return Double.parseDouble(line.replaceAll("[^0-9]", ""));
    }
}

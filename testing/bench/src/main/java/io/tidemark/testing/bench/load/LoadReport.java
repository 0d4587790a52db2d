package io.tidemark.testing.bench.load;

/**
 * What one run of the load generator did and cost.
 *
 * @param count the number of records that were acknowledged or read, or of commits
 * @param requests the number of answered requests of all kinds
 * @param seconds the time from the first request to the last response
 * @param nodesCpuS the CPU time of all nodes
 * @param steadyCpuS the same without their JIT compilers
 * @param generatorCpuS the CPU time of the generator's thread
 */
public record LoadReport(long count, long requests, double seconds, double nodesCpuS, double steadyCpuS,
        double generatorCpuS) {
    public double perS() {
        return count / seconds;
    }

    /** The throughput in 10^6 bytes of record values. */
    public double mbPerS(int valueBytes) {
        return perS() * valueBytes / 1e6;
    }

    /** The nodes' CPU time for 10^9 bytes of record values. */
    public double cpuSPerGb(int valueBytes) {
        return nodesCpuS / ((double) count * valueBytes / 1e9);
    }

    /** The same without the JIT compilers. */
    public double steadyCpuSPerGb(int valueBytes) {
        return steadyCpuUsEach() * 1e3 / valueBytes;
    }

    /** The nodes' CPU time for each record or commit, in microseconds. */
    public double cpuUsEach() {
        return nodesCpuS * 1e6 / count;
    }

    /** The same without the JIT compilers, which work in bursts long after a start. */
    public double steadyCpuUsEach() {
        return steadyCpuS * 1e6 / count;
    }

    /** How busy the generator's thread was, in percent; near 100 it limits the throughput. */
    public double generatorCpuPct() {
        return 100 * generatorCpuS / seconds;
    }
}

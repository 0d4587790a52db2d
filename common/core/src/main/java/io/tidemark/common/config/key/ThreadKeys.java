package io.tidemark.common.config.key;

/** The keys for the numbers of a broker's threads. Their defaults follow the machine. */
public final class ThreadKeys {
    /** A follower has a connection to each leader for each shard, so more of them are left to the operator. */
    private static final int MAX_DEFAULT_SHARDS = 32;

    /** Each shard has buffers and caches, which a small container on a large machine has no room for. */
    private static final long HEAP_BYTES_PER_SHARD = 128L << 20;

    private static final int MIN_DEFAULT_DISK_THREADS = 4;
    private static final int DISK_THREADS_PER_SHARD = 2;
    private static final int MAX_SHARDS = 256;
    private static final int MAX_DISK_THREADS = 1_024;

    static final KeyTable TABLE = KeyTable.ofNode("Threads");

    public static final ConfigKey<Integer> NUM_SHARDS = TABLE.count("num.shards", 1)
            .derived("half the cores, at most 32 and one for each 128 MiB of heap",
                    _ -> defaultShards(Runtime.getRuntime().availableProcessors(),
                            Runtime.getRuntime().maxMemory()))
            .between(1, MAX_SHARDS).served().own()
            .doc("The event loops that serve a broker's connections and partitions. They do the work of Kafka's "
                    + "network and request threads. The number may differ between nodes and between starts.");
    public static final ConfigKey<Integer> SHARD_BALANCE_THRESHOLD_PERCENT = TABLE
            .count("shard.balance.threshold.percent", 50)
            .between(0, 100).own()
            .doc("The load from which a shard gives replicas to another one. Each replica keeps its shard.");
    public static final ConfigKey<Integer> NUM_DISK_THREADS = TABLE.count("num.disk.threads", 1)
            .derived("twice `num.shards`, at least 4",
                    values -> Math.max(MIN_DEFAULT_DISK_THREADS,
                            DISK_THREADS_PER_SHARD * values.get(NUM_SHARDS)))
            .between(2, MAX_DISK_THREADS).served().own()
            .doc("The most threads that wait for disks at once: to flush, to open logs and to compact them."
                    + " An idle one ends.");
    public static final ConfigKey<Integer> PLUGIN_TIMEOUT_MS = TABLE.ms("plugin.timeout.ms", 10_000)
            .atLeast(1)
            .served().own()
            .doc("How long a request waits for the threads of an authorizer, a policy or a quota callback that is a "
                    + "[plug-in](../operations/plugins.md#failures). After that it is refused.");

    private ThreadKeys() {}

    /** Leaves the other cores to the kernel's network and disk work, the collector and the compilers. */
    static int defaultShards(int cores, long heapBytes) {
        return Math.clamp(Math.min(cores / 2, Math.ceilDiv(heapBytes, HEAP_BYTES_PER_SHARD)), 1,
                MAX_DEFAULT_SHARDS);
    }
}

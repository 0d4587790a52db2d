package io.tidemark.common.config.key;

import java.util.List;

/** The keys for log compaction. */
public final class CompactionKeys {
    private static final long MAX_DEFAULT_KEY_TABLE_BYTES = 128L << 20;

    static final KeyTable TABLE = KeyTable.ofNode("Compaction");

    public static final ConfigKey<List<String>> LOG_CLEANUP_POLICY = TABLE
            .list("log.cleanup.policy", "delete")
            .eachOneOf("compact", "delete").dynamic()
            .served()
            .doc("The retention policy: `delete` removes old segments, `compact` keeps the newest record"
                    + " of each key; both may be combined.");
    public static final ConfigKey<Boolean> LOG_CLEANER_ENABLE = TABLE.flag("log.cleaner.enable", true)
            .served().doc("Whether compaction is enabled.");
    public static final ConfigKey<Integer> LOG_CLEANER_THREADS = TABLE.count("log.cleaner.threads", 1)
            .atLeast(0).dynamic().served().doc("How many threads compact logs.");
    public static final ConfigKey<Double> LOG_CLEANER_MIN_CLEANABLE_RATIO = TABLE
            .decimal("log.cleaner.min.cleanable.ratio", 0.5)
            .between(0, 1).dynamic()
            .served().doc("A log is compacted when at least this share of it has not been compacted yet.");
    public static final ConfigKey<Long> LOG_CLEANER_MIN_COMPACTION_LAG_MS = TABLE
            .ms("log.cleaner.min.compaction.lag.ms", 0L)
            .atLeast(0).dynamic().served().doc("The minimum time for which a record stays uncompacted.");
    public static final ConfigKey<Long> LOG_CLEANER_MAX_COMPACTION_LAG_MS = TABLE
            .ms("log.cleaner.max.compaction.lag.ms", Long.MAX_VALUE)
            .atLeast(1).dynamic().served().doc("The maximum time for which a record stays uncompacted.");
    public static final ConfigKey<Long> LOG_CLEANER_DELETE_RETENTION_MS = TABLE
            .ms("log.cleaner.delete.retention.ms", 86_400_000L)
            .atLeast(0).dynamic()
            .served().doc("How long a tombstone is retained, so that slow consumers see it.");
    public static final ConfigKey<Long> LOG_CLEANER_DEDUPE_BUFFER_SIZE = TABLE
            .bytes("log.cleaner.dedupe.buffer.size", MAX_DEFAULT_KEY_TABLE_BYTES)
            .derived("an eighth of the heap, at most 128 MiB",
                    _ -> Math.min(MAX_DEFAULT_KEY_TABLE_BYTES, Runtime.getRuntime().maxMemory() / 8))
            .changedFrom("134217728", "The table must fit into a small container.")
            .dynamic().atLeast(1)
            .served().doc("Memory for the table of keys that compaction keeps, over all its threads.");
    public static final ConfigKey<Integer> LOG_CLEANER_IO_BUFFER_SIZE = TABLE
            .bytes("log.cleaner.io.buffer.size", 524_288)
            .atLeast(0).dynamic()
            .doc("The size of Kafka's I/O buffers for compaction. Here they are about 2 MiB per thread.");
    public static final ConfigKey<Double> LOG_CLEANER_IO_MAX_BYTES_PER_SECOND = TABLE
            .decimal("log.cleaner.io.max.bytes.per.second", Double.MAX_VALUE)
            .dynamic().served().doc("The maximum bytes per second that compaction reads and writes."
                    + " A negative value means no limit.");
    public static final ConfigKey<Double> LOG_CLEANER_IO_BUFFER_LOAD_FACTOR = TABLE
            .decimal("log.cleaner.io.buffer.load.factor", 0.9)
            .dynamic()
            .doc("The load factor of Kafka's table of keys. Here it is fixed.");
    public static final ConfigKey<Long> LOG_CLEANER_BACKOFF_MS = TABLE.ms("log.cleaner.backoff.ms", 15_000L)
            .atLeast(0).dynamic().served().doc("How long compaction waits when there is nothing to compact.");

    private CompactionKeys() {}
}

package io.tidemark.common.config.key;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The keys for log directories, segments and retention. */
public final class LogKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Log and storage");

    public static final ConfigKey<List<String>> LOG_DIR = TABLE.key("log.dir", ValueType.LIST)
            .derived("`data` in the installation's directory",
                    values -> List.of(values.installation().resolve("data").toString()))
            .matching("one directory or more, with commas between", LogKeys::areDirectories)
            .changedFrom("/tmp/kafka-logs",
                    "The system empties temporary directories, which would lose acknowledged records.")
            .served().doc("Like `log.dirs`, which takes precedence.");
    public static final ConfigKey<List<String>> LOG_DIRS = TABLE.key("log.dirs", ValueType.LIST)
            .fallsBackTo("what `log.dir` says", List.of(LOG_DIR), values -> values.get(LOG_DIR))
            .matching("one directory or more, with commas between", LogKeys::areDirectories).served()
            .doc("The directories that hold the partitions. A new partition goes to the one with the"
                    + " fewest; one that fails goes offline on its own. They are created and formatted at the"
                    + " first start.");
    public static final ConfigKey<List<String>> CORDONED_LOG_DIRS = TABLE.list("cordoned.log.dirs")
            .dynamicPerBroker().served()
            .doc("Directories of `log.dirs` that get no new replicas. With `*` or all of them, the broker gets"
                    + " none; `tidemark brokers drain` sets that.");
    public static final ConfigKey<Integer> LOG_SEGMENT_BYTES = TABLE.bytes("log.segment.bytes", 1_073_741_824)
            .atLeast(1_048_576).dynamic().served()
            .doc("The maximum size of a segment; a new one is rolled before it is exceeded.");
    public static final ConfigKey<Integer> LOG_ROLL_HOURS = TABLE
            .key("log.roll.hours", ValueType.integers(Unit.HOURS)).defaultsTo(168)
            .atLeast(1).served().doc("Like `log.roll.ms`, in hours; that key takes precedence.");
    public static final ConfigKey<Long> LOG_ROLL_MS = TABLE
            .key("log.roll.ms", ValueType.longs(Unit.MILLISECONDS))
            .fallsBackTo("604800000 (7d), by `log.roll.hours`",
                    List.of(LOG_ROLL_HOURS),
                    values -> TimeUnit.HOURS.toMillis(values.get(LOG_ROLL_HOURS)))
            .atLeast(1).dynamic().served()
            .doc("A segment is rolled at this age even if it is not full, so that retention can remove it.");
    public static final ConfigKey<Integer> LOG_ROLL_JITTER_HOURS = TABLE
            .key("log.roll.jitter.hours", ValueType.integers(Unit.HOURS)).defaultsTo(0)
            .atLeast(0).served().doc("Like `log.roll.jitter.ms`, in hours; that key takes precedence.");
    public static final ConfigKey<Long> LOG_ROLL_JITTER_MS = TABLE
            .key("log.roll.jitter.ms", ValueType.longs(Unit.MILLISECONDS))
            .fallsBackTo("0, by `log.roll.jitter.hours`",
                    List.of(LOG_ROLL_JITTER_HOURS),
                    values -> TimeUnit.HOURS.toMillis(values.get(LOG_ROLL_JITTER_HOURS)))
            .atLeast(0).dynamic().served()
            .doc("The maximum random jitter that is subtracted from the roll time, so that not all"
                    + " partitions roll at once.");
    public static final ConfigKey<Integer> LOG_INDEX_INTERVAL_BYTES = TABLE
            .bytes("log.index.interval.bytes", 4_096)
            .atLeast(0).dynamic().served()
            .doc("The number of bytes of records between two index entries. Fewer bytes make lookups read"
                    + " less and indexes larger.");
    public static final ConfigKey<Integer> LOG_INDEX_SIZE_MAX_BYTES = TABLE
            .bytes("log.index.size.max.bytes", 10_485_760)
            .atLeast(4).dynamic().served()
            .doc("The maximum size of an index; a segment whose index is full is rolled.");
    public static final ConfigKey<Boolean> LOG_PREALLOCATE = TABLE.flag("log.preallocate", false).dynamic()
            .doc("Whether the file of a new segment is preallocated.");
    public static final ConfigKey<Optional<Integer>> LOG_RETENTION_MINUTES = TABLE
            .optional("log.retention.minutes", ValueType.integers(Unit.MINUTES))
            .matching("-1 (no limit) or a number of minutes (plain, or such as 12h) of at least 1",
                    minutes -> minutes.isEmpty() || minutes.get() != 0)
            .served().doc("Like `log.retention.ms`, in minutes; that key takes precedence.");
    public static final ConfigKey<Integer> LOG_RETENTION_HOURS = TABLE
            .key("log.retention.hours", ValueType.integers(Unit.HOURS)).defaultsTo(168)
            .matching("-1 (no limit) or a number of hours (plain, or such as 7d) of at least 1",
                    hours -> hours != 0)
            .served().doc("Like `log.retention.ms`, in hours; that key and the minutes take precedence.");
    public static final ConfigKey<Long> LOG_RETENTION_MS = TABLE
            .key("log.retention.ms", ValueType.longs(Unit.MILLISECONDS))
            .fallsBackTo("604800000 (7d), by `log.retention.minutes` or `log.retention.hours`",
                    List.of(LOG_RETENTION_MINUTES, LOG_RETENTION_HOURS),
                    LogKeys::retentionMs)
            .matching("-1 (no limit) or a number of milliseconds (plain, or such as 7d) of at least 1",
                    ms -> ms != 0)
            .dynamic().served()
            .doc("Segments whose newest record is older than this are deleted. A negative number means no limit.");
    public static final ConfigKey<Boolean> LOG_RETENTION_FROM_ARRIVAL_ENABLE = TABLE
            .flag("log.retention.from.arrival.enable", true).dynamic().served().own()
            .doc("Whether retention counts from a record's arrival if its timestamp is older. With `false`, as in"
                    + " Kafka, records with old timestamps are deleted within minutes of their write.");
    public static final ConfigKey<Long> LOG_RETENTION_BYTES = TABLE.bytes("log.retention.bytes", -1L)
            .dynamic().atLeast(-1).served()
            .doc("The oldest segments are deleted while a partition is larger than this; -1 means no "
                    + "limit.");
    public static final ConfigKey<Long> LOG_RETENTION_CHECK_INTERVAL_MS = TABLE
            .ms("log.retention.check.interval.ms", 300_000L)
            .atLeast(1).served().doc("How often the node looks for segments to delete.");
    public static final ConfigKey<Long> LOG_SEGMENT_DELETE_DELAY_MS = TABLE
            .ms("log.segment.delete.delay.ms", 60_000L)
            .atLeast(0).dynamic().served()
            .doc("How long the files of a deleted segment or topic stay, renamed, before they are removed.");
    public static final ConfigKey<Long> LOG_FLUSH_INTERVAL_MESSAGES = TABLE
            .count("log.flush.interval.messages", 1L)
            .changedFrom("9223372036854775807", "A power failure loses no acknowledged record.")
            .atLeast(1).dynamic().served()
            .doc("After how many records a partition is flushed to disk. With 1, a record is on disk before it is"
                    + " acknowledged. The cluster's own topics always have 1.");
    public static final ConfigKey<Long> LOG_FLUSH_SCHEDULER_INTERVAL_MS = TABLE
            .ms("log.flush.scheduler.interval.ms", Long.MAX_VALUE)
            .atLeast(0).served()
            .doc("How often the node checks for partitions to flush by age. Without it each is flushed as"
                    + " soon as its records are old enough.");
    public static final ConfigKey<Long> LOG_FLUSH_INTERVAL_MS = TABLE
            .key("log.flush.interval.ms", ValueType.longs(Unit.MILLISECONDS))
            .fallsBackTo("9223372036854775807 (no limit), by `log.flush.scheduler.interval.ms`",
                    List.of(LOG_FLUSH_SCHEDULER_INTERVAL_MS),
                    values -> values.get(LOG_FLUSH_SCHEDULER_INTERVAL_MS))
            .atLeast(0).dynamic().served().doc("For how long records may stay unflushed.");
    public static final ConfigKey<Integer> LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS = TABLE
            .ms("log.flush.offset.checkpoint.interval.ms", 60_000)
            .atLeast(0).served()
            .doc("How often the recovery point of each partition, the offset up to which it is flushed,"
                    + " is checkpointed.");
    public static final ConfigKey<Integer> LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS = TABLE
            .ms("log.flush.start.offset.checkpoint.interval.ms", 60_000)
            .atLeast(0).served()
            .doc("How often log start offsets are checkpointed after retention. After DeleteRecords they"
                    + " are checkpointed before the response.");
    public static final ConfigKey<String> LOG_MESSAGE_TIMESTAMP_TYPE = TABLE
            .text("log.message.timestamp.type", "CreateTime")
            .oneOf("CreateTime", "LogAppendTime").dynamic().served()
            .doc("Whose clock stamps a record: the producer's (`CreateTime`) or the leader's "
                    + "(`LogAppendTime`).");
    public static final ConfigKey<Long> LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS = TABLE
            .ms("log.message.timestamp.before.max.ms", Long.MAX_VALUE)
            .atLeast(0).dynamic().served().doc("How far a producer's timestamp may lie in the past.");
    public static final ConfigKey<Long> LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS = TABLE
            .ms("log.message.timestamp.after.max.ms", 3_600_000L)
            .atLeast(0).dynamic().served().doc("How far a producer's timestamp may lie in the future.");
    public static final ConfigKey<Integer> MESSAGE_MAX_BYTES = TABLE.bytes("message.max.bytes", 1_048_588)
            .atLeast(0).dynamic().served()
            .doc("The maximum size of a record batch, after compression if it is compressed.");
    public static final ConfigKey<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES = TABLE
            .bytes("max.decompressed.message.bytes", 2_147_483_639)
            .atLeast(1).dynamic().served().doc("The maximum size of one record after decompression.");
    public static final ConfigKey<Integer> PRODUCER_ID_EXPIRATION_MS = TABLE
            .ms("producer.id.expiration.ms", 86_400_000)
            .atLeast(1).dynamic().served()
            .doc("How long a partition keeps the state of an idempotent producer that has stopped writing to it.");
    public static final ConfigKey<Integer> HTTP_IDEMPOTENCY_KEY_EXPIRATION_MS = TABLE
            .ms("http.idempotency.key.expiration.ms", 600_000)
            .atLeast(60_000).own().served()
            .doc("For how long at least a partition recognizes a repeated write with an `Idempotency-Key`."
                    + " Set it on all brokers, also on those without an HTTP listener.");
    public static final ConfigKey<Integer> NUM_RECOVERY_THREADS_PER_DATA_DIR = TABLE
            .count("num.recovery.threads.per.data.dir", 2)
            .atLeast(1).dynamic().served()
            .doc("How many threads check and open the partitions of one directory at the next start."
                    + " More than 64 must be set in the node's file.");
    public static final ConfigKey<Long> LOG_DIR_FAILURE_TIMEOUT_MS = TABLE
            .ms("log.dir.failure.timeout.ms", 30_000L)
            .atLeast(1)
            .doc("A broker that cannot report a failed directory to the controller within this time"
                    + " stops, so that others take over.");
    public static final ConfigKey<Long> LOG_DIR_RESERVE_BYTES = TABLE
            .bytes("log.dir.reserve.bytes", -1L).atLeast(-1).served().own()
            .doc("How many bytes stay free on the disk of each log directory. With less, the node refuses records of "
                    + "clients, who retry, and keeps the rest for offsets, transactions and the cluster's metadata. -1 "
                    + "means 5 % of the disk, at least 128 MiB (but never more than a quarter of the disk) and at most "
                    + "1 GiB; 0 means none: a full disk then takes its partitions offline.");
    public static final ConfigKey<Long> LOG_DIR_MAX_DIRTY_BYTES = TABLE
            .bytes("log.dir.max.dirty.bytes", -1L).atLeast(-1).served().own()
            .doc("How many bytes of each log directory may be in the page cache but not yet on the disk. Above half of "
                    + "it, the fastest writers are slowed down. -1 means almost as much as Linux allows without "
                    + "blocking, and at least 5 % of the memory outside the heap, divided among the directories. "
                    + "Less than 16 MiB counts as 16 MiB.");
    public static final ConfigKey<Boolean> LOG_DIR_QUEUED_WRITES_ENABLE = TABLE
            .key("log.dir.queued.writes.enable", ValueType.FLAG)
            .derived("true with several log directories, otherwise false",
                    values -> values.get(LOG_DIRS).size() > 1)
            .own()
            .doc("Whether appends are written by threads of their log directory. They always are.");
    public static final ConfigKey<Long> LOG_SCRUB_BYTES_PER_SECOND = TABLE
            .bytes("log.scrub.bytes.per.second", 4L << 20).atLeast(0).dynamic().served().own()
            .doc("How many bytes a second a node reads at most to find bit rot in closed segments: each is read "
                    + "once a day, or as often as this allows. A disk does not notice 4 MiB; in a day that is "
                    + "340 GiB. 0 means that it is done only on demand.");
    public static final ConfigKey<String> COMPRESSION_TYPE = TABLE.text("compression.type", "producer")
            .oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer").dynamic().served()
            .doc("The compression of stored batches: as the producer sent them (`producer`), or always one codec.");
    public static final ConfigKey<Integer> COMPRESSION_GZIP_LEVEL = TABLE.count("compression.gzip.level", -1)
            .dynamic().served()
            .matching("-1 (gzip's own choice) or a whole number from 1 to 9",
                    level -> level == -1 || (level >= 1 && level <= 9))
            .doc("The gzip level, if the broker compresses.");
    public static final ConfigKey<Integer> COMPRESSION_LZ4_LEVEL = TABLE.count("compression.lz4.level", 9)
            .between(1, 17).dynamic().served().doc("The lz4 level, if the broker compresses.");
    public static final ConfigKey<Integer> COMPRESSION_ZSTD_LEVEL = TABLE.count("compression.zstd.level", 3)
            .between(-131_072, 22).dynamic().served().doc("The zstd level, if the broker compresses.");

    private LogKeys() {}

    private static long retentionMs(ConfigValues values) {
        Optional<Integer> minutes = values.get(LOG_RETENTION_MINUTES);
        long ms = minutes.isPresent()
                ? TimeUnit.MINUTES.toMillis(minutes.get())
                : TimeUnit.HOURS.toMillis(values.get(LOG_RETENTION_HOURS));
        return ms < 0 ? -1 : ms;
    }

    private static boolean areDirectories(List<String> directories) {
        return !directories.isEmpty() && directories.stream().allMatch(LogKeys::isPath);
    }

    /** Whether the text is a valid path. */
    static boolean isPath(String text) {
        try {
            return !Path.of(text).toString().isEmpty();
        } catch (InvalidPathException e) {
            return false;
        }
    }
}

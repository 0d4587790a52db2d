package io.tidemark.common.config.key;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys that can be set for a topic. The corresponding key of the broker is the default. */
public final class TopicKeys {
    public static final KeyTable TABLE = KeyTable.ofTopic("Topic configs");
    private static final Pattern REPLICA = Pattern.compile("\\d{1,9}:\\d{1,9}");
    private static final Pattern CONTEXT = Pattern.compile("[^:\\s\\p{Cntrl}]{1,255}");
    private static final String THROTTLED = "a list of PARTITION:BROKER (with commas), or * for all";

    public static final ConfigKey<List<String>> CLEANUP_POLICY = TABLE
            .inheriting("cleanup.policy", CompactionKeys.LOG_CLEANUP_POLICY).served()
            .doc("The retention policy: `delete`, `compact`, or both.");
    public static final ConfigKey<String> COMPRESSION_TYPE = TABLE
            .inheriting("compression.type", LogKeys.COMPRESSION_TYPE).served()
            .doc("The compression of stored batches: as the producer sent them (`producer`), or always one codec.");
    public static final ConfigKey<Integer> COMPRESSION_GZIP_LEVEL = TABLE
            .inheriting("compression.gzip.level", LogKeys.COMPRESSION_GZIP_LEVEL).served()
            .doc("The gzip level, if the broker compresses.");
    public static final ConfigKey<Integer> COMPRESSION_LZ4_LEVEL = TABLE
            .inheriting("compression.lz4.level", LogKeys.COMPRESSION_LZ4_LEVEL).served()
            .doc("The lz4 level, if the broker compresses.");
    public static final ConfigKey<Integer> COMPRESSION_ZSTD_LEVEL = TABLE
            .inheriting("compression.zstd.level", LogKeys.COMPRESSION_ZSTD_LEVEL).served()
            .doc("The zstd level, if the broker compresses.");
    public static final ConfigKey<Long> DELETE_RETENTION_MS = TABLE
            .inheriting("delete.retention.ms", CompactionKeys.LOG_CLEANER_DELETE_RETENTION_MS).served()
            .doc("How long a tombstone is retained in a compacted topic.");
    public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_GROUP_ENABLE = TABLE
            .flag("errors.deadletterqueue.group.enable", false).served()
            .doc("Whether share groups may write the records here that they have given up (KIP-1191).");
    public static final ConfigKey<Long> FILE_DELETE_DELAY_MS = TABLE
            .inheriting("file.delete.delay.ms", LogKeys.LOG_SEGMENT_DELETE_DELAY_MS).served()
            .doc("How long the files of a deleted segment or topic stay, renamed, before they are removed.");
    public static final ConfigKey<Long> FLUSH_MESSAGES = TABLE
            .inheriting("flush.messages", LogKeys.LOG_FLUSH_INTERVAL_MESSAGES).served()
            .doc("After how many records a partition is flushed to disk. With 1, a record is on the disks of"
                    + " all in-sync replicas before it is acknowledged. With more, a power failure of all replicas"
                    + " loses the newest records.");
    public static final ConfigKey<Long> FLUSH_MS = TABLE.inheriting("flush.ms", LogKeys.LOG_FLUSH_INTERVAL_MS)
            .served().doc("For how long records may stay unflushed.");
    public static final ConfigKey<List<String>> FOLLOWER_REPLICATION_THROTTLED_REPLICAS = TABLE
            .list("follower.replication.throttled.replicas")
            .matching(THROTTLED, TopicKeys::areReplicas).served()
            .doc("The followers whose copying is slowed by the brokers' throttle.");
    public static final ConfigKey<Integer> INDEX_INTERVAL_BYTES = TABLE
            .inheriting("index.interval.bytes", LogKeys.LOG_INDEX_INTERVAL_BYTES).served()
            .doc("The number of bytes of records between two index entries.");
    public static final ConfigKey<Optional<Integer>> INTERNAL_SEGMENT_BYTES = TABLE
            .optional("internal.segment.bytes", ValueType.integers(Unit.BYTES))
            .atLeast(1)
            .doc("Kafka's key for tests: a segment size below the least that `segment.bytes` allows.");
    public static final ConfigKey<List<String>> LEADER_REPLICATION_THROTTLED_REPLICAS = TABLE
            .list("leader.replication.throttled.replicas")
            .matching(THROTTLED, TopicKeys::areReplicas).served()
            .doc("The leaders whose sending to followers is slowed by the brokers' throttle.");
    public static final ConfigKey<Long> LOCAL_RETENTION_BYTES = TABLE
            .inheriting("local.retention.bytes", TieringKeys.LOG_LOCAL_RETENTION_BYTES).served()
            .doc("How much that is in remote storage also stays on disk; -2 means as much as "
                    + "`retention.bytes` says.");
    public static final ConfigKey<Long> LOCAL_RETENTION_MS = TABLE
            .inheriting("local.retention.ms", TieringKeys.LOG_LOCAL_RETENTION_MS).served()
            .doc("How long what is in remote storage also stays on disk; -2 means as long as "
                    + "`retention.ms` says.");
    public static final ConfigKey<Long> MAX_COMPACTION_LAG_MS = TABLE
            .inheriting("max.compaction.lag.ms", CompactionKeys.LOG_CLEANER_MAX_COMPACTION_LAG_MS).served()
            .doc("The maximum time for which a record stays uncompacted.");
    public static final ConfigKey<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES = TABLE
            .inheriting("max.decompressed.message.bytes", LogKeys.MAX_DECOMPRESSED_MESSAGE_BYTES).served()
            .doc("The maximum size of one record after decompression.");
    public static final ConfigKey<Integer> MAX_MESSAGE_BYTES = TABLE
            .inheriting("max.message.bytes", LogKeys.MESSAGE_MAX_BYTES).served()
            .doc("The maximum size of a record batch, after compression if it is compressed.");
    public static final ConfigKey<Long> MESSAGE_TIMESTAMP_AFTER_MAX_MS = TABLE
            .inheriting("message.timestamp.after.max.ms", LogKeys.LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS).served()
            .doc("How far a producer's timestamp may lie in the future.");
    public static final ConfigKey<Long> MESSAGE_TIMESTAMP_BEFORE_MAX_MS = TABLE
            .inheriting("message.timestamp.before.max.ms", LogKeys.LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS)
            .served().doc("How far a producer's timestamp may lie in the past.");
    public static final ConfigKey<String> MESSAGE_TIMESTAMP_TYPE = TABLE
            .inheriting("message.timestamp.type", LogKeys.LOG_MESSAGE_TIMESTAMP_TYPE).served()
            .doc("Whose clock stamps a record: the producer's (`CreateTime`) or the leader's "
                    + "(`LogAppendTime`).");
    public static final ConfigKey<Double> MIN_CLEANABLE_DIRTY_RATIO = TABLE
            .inheriting("min.cleanable.dirty.ratio", CompactionKeys.LOG_CLEANER_MIN_CLEANABLE_RATIO).served()
            .doc("The log is compacted when at least this share of it has not been compacted yet.");
    public static final ConfigKey<Long> MIN_COMPACTION_LAG_MS = TABLE
            .inheriting("min.compaction.lag.ms", CompactionKeys.LOG_CLEANER_MIN_COMPACTION_LAG_MS).served()
            .doc("The minimum time for which a record stays uncompacted.");
    public static final ConfigKey<Optional<Integer>> MIN_INSYNC_REPLICAS = TABLE
            .inheriting("min.insync.replicas", ReplicationKeys.MIN_INSYNC_REPLICAS)
            .changedFrom("1",
                    "With 1, an acknowledged record may be on one disk only; with half (2 of 3), the failure"
                            + " of a broker neither loses records nor stops producers.")
            .served()
            .doc("How many replicas must have a record before a write with acks=all is acknowledged.");
    public static final ConfigKey<Boolean> PREALLOCATE = TABLE
            .inheriting("preallocate", LogKeys.LOG_PREALLOCATE)
            .doc("Whether the file of a new segment is preallocated.");
    public static final ConfigKey<Long> REMOTE_COPY_LAG_BYTES = TABLE
            .inheriting("remote.copy.lag.bytes", TieringKeys.LOG_REMOTE_COPY_LAG_BYTES).served()
            .doc("A closed segment is uploaded at the latest when this many newer bytes are on disk; -1 means "
                    + "the local retention size.");
    public static final ConfigKey<Long> REMOTE_COPY_LAG_MS = TABLE
            .inheriting("remote.copy.lag.ms", TieringKeys.LOG_REMOTE_COPY_LAG_MS).served()
            .doc("The age at which a closed segment is uploaded; -1 means the local retention time.");
    public static final ConfigKey<Boolean> REMOTE_LOG_COPY_DISABLE = TABLE
            .flag("remote.log.copy.disable", false)
            .served()
            .doc("Whether nothing further is uploaded, while what is in remote storage can still be read.");
    public static final ConfigKey<Boolean> REMOTE_LOG_DELETE_ON_DISABLE = TABLE
            .flag("remote.log.delete.on.disable", false)
            .served()
            .doc("Whether what is in remote storage is deleted when that is switched off for the topic.");
    public static final ConfigKey<Boolean> REMOTE_STORAGE_ENABLE = TABLE.flag("remote.storage.enable", false)
            .served().doc("Whether the topic keeps old segments in remote storage.");
    public static final ConfigKey<Long> RETENTION_BYTES = TABLE
            .inheriting("retention.bytes", LogKeys.LOG_RETENTION_BYTES).served()
            .doc("The oldest segments are deleted while a partition is larger than this; -1 means no "
                    + "limit.");
    public static final ConfigKey<Long> RETENTION_MS = TABLE
            .inheriting("retention.ms", LogKeys.LOG_RETENTION_MS).atLeast(-1).served()
            .doc("Segments whose newest record is older than this are deleted; -1 means no limit.");
    public static final ConfigKey<Integer> SEGMENT_BYTES = TABLE
            .inheriting("segment.bytes", LogKeys.LOG_SEGMENT_BYTES).served()
            .doc("The maximum size of a segment; a new one is rolled before it is exceeded.");
    public static final ConfigKey<Integer> SEGMENT_INDEX_BYTES = TABLE
            .inheriting("segment.index.bytes", LogKeys.LOG_INDEX_SIZE_MAX_BYTES).served()
            .doc("The maximum size of an index; a segment whose index is full is rolled.");
    public static final ConfigKey<Long> SEGMENT_JITTER_MS = TABLE
            .inheriting("segment.jitter.ms", LogKeys.LOG_ROLL_JITTER_MS).served()
            .doc("The maximum random jitter that is subtracted from the roll time, so that not all"
                    + " partitions roll at once.");
    public static final ConfigKey<Long> SEGMENT_MS = TABLE.inheriting("segment.ms", LogKeys.LOG_ROLL_MS)
            .served()
            .doc("A segment is rolled at this age even if it is not full, so that retention can remove it.");
    public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE = TABLE
            .inheriting("unclean.leader.election.enable", ReplicationKeys.UNCLEAN_LEADER_ELECTION_ENABLE)
            .served()
            .doc("Whether a replica that may lack acknowledged records is elected leader when no other is left.");

    public static final ConfigKey<Boolean> KEY_SCHEMA_VALIDATION = TABLE
            .flag("confluent.key.schema.validation", false).own().served()
            .doc("Whether each key must have the id of a schema that is registered under its subject.");
    public static final ConfigKey<Boolean> VALUE_SCHEMA_VALIDATION = TABLE
            .flag("confluent.value.schema.validation", false).own().served()
            .doc("Whether each value must have the id of a schema that is registered under its subject.");
    public static final ConfigKey<String> KEY_SUBJECT_NAME_STRATEGY = TABLE
            .text("confluent.key.subject.name.strategy", SubjectStrategy.TOPIC_NAME.className())
            .oneOf(SubjectStrategy.classNames()).own().served()
            .doc("How schema validation derives the subject of a key.");
    public static final ConfigKey<String> VALUE_SUBJECT_NAME_STRATEGY = TABLE
            .text("confluent.value.subject.name.strategy", SubjectStrategy.TOPIC_NAME.className())
            .oneOf(SubjectStrategy.classNames()).own().served()
            .doc("How schema validation derives the subject of a value.");
    public static final ConfigKey<String> SCHEMA_VALIDATION_CONTEXT_NAME = TABLE
            .text("confluent.schema.validation.context.name", "default")
            .matching("a name of up to 255 characters, without colons and spaces", CONTEXT.asMatchPredicate())
            .own().served()
            .doc("The context of the schema registry in which schema validation looks for subjects.");
    public static final ConfigKey<Boolean> SCHEMA_PAYLOAD_VALIDATION = TABLE
            .flag("schema.payload.validation", false).own().served()
            .doc("Whether schema validation also decodes each key or value with its schema.");
    public static final ConfigKey<Boolean> DELETION_PROTECTION_ENABLE = TABLE
            .flag("deletion.protection.enable", false)
            .defaultsTo(false, "false, but true for the cluster's own topics").own().served()
            .doc("Whether requests are refused that delete the topic, delete its records or shorten its retention.");
    public static final ConfigKey<List<String>> AUDIT_OPERATIONS = TABLE.list("audit.operations")
            .matching("a list of read and write", each -> List.of("read", "write").containsAll(each)).own()
            .served()
            .doc("Which accesses to its records the [audit trail](../operations/audit.md#reads-and-writes) has.");
    public static final ConfigKey<Boolean> RETENTION_FROM_ARRIVAL_ENABLE = TABLE
            .inheriting("retention.from.arrival.enable", LogKeys.LOG_RETENTION_FROM_ARRIVAL_ENABLE).own()
            .served()
            .doc("Whether `retention.ms`, `local.retention.ms` and `min.compaction.lag.ms` count from a"
                    + " record's arrival if its timestamp is older.");
    public static final ConfigKey<String> MIN_ACKS = TABLE.inheriting("min.acks", ReplicationKeys.MIN_ACKS)
            .own().served()
            .doc("With `all`, writes with acks 0 or 1 are treated as writes with acks=all. With 0 or 1, they keep"
                    + " their own acks, and a change of leader loses what was not replicated.");
    public static final ConfigKey<Integer> LEADER_FAILOVER_DELAY_MS = TABLE
            .inheriting("leader.failover.delay.ms", ReplicationKeys.LEADER_FAILOVER_DELAY_MS).own().served()
            .doc("How much longer a silent or stalled leader keeps the topic. One whose"
                    + " process has ended is replaced at once.");

    public static final ConfigKey<Boolean> SCHEDULER_ENABLE = TABLE.flag("scheduler.enable", false).own()
            .served()
            .doc("Whether its records are schedules, which the cluster appends to other topics when they are due."
                    + " Only a new topic can get it, and it cannot be removed."
                    + " A topic without this key refuses records with the header scheduler-target-topic; with false, it stores them.");
    public static final ConfigKey<Boolean> SCHEDULER_PAUSE = TABLE.flag("scheduler.pause", false).own()
            .served().doc("Whether its schedules stay pending although they are due.");

    private static final List<ConfigKey<?>> SORTED = TABLE.keys().stream()
            .sorted(Comparator.comparing(ConfigKey::name)).toList();

    private TopicKeys() {}

    /** All keys, sorted by name. */
    public static List<ConfigKey<?>> all() {
        return SORTED;
    }

    private static boolean areReplicas(List<String> items) {
        return items.equals(List.of("*"))
                || items.stream().allMatch(item -> item.isEmpty() || REPLICA.matcher(item).matches());
    }
}

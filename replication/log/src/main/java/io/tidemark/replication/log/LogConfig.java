package io.tidemark.replication.log;

import io.tidemark.common.config.SchemaRules;
import io.tidemark.replication.log.segment.OffsetIndex;
import org.apache.kafka.common.compress.Compression;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a topic's logs. Sizes are in bytes, times in milliseconds.
 *
 * @param rolling when the active segment is rolled
 * @param retention how long closed segments are kept
 * @param tiering whether closed segments are copied to remote storage, and how long they stay here after that
 * @param compaction whether and when only the newest record of each key is kept
 * @param flushing when appended records are synced to disk
 * @param acceptance which batches are accepted
 * @param producerIdExpirationMs {@code producer.id.expiration.ms}
 * @param fileDeleteDelayMs {@code file.delete.delay.ms}
 */
public record LogConfig(Rolling rolling, Retention retention, Tiering tiering, Compaction compaction,
        Flushing flushing, Acceptance acceptance, int producerIdExpirationMs, long fileDeleteDelayMs) {
    /** Kafka's defaults. */
    public static final LogConfig DEFAULT = new LogConfig(Rolling.DEFAULT, Retention.DEFAULT,
            Tiering.OFF, Compaction.OFF, Flushing.NEVER, Acceptance.DEFAULT, 86_400_000, 60_000);

    public LogConfig with(Rolling other) {
        return new LogConfig(other, retention, tiering, compaction, flushing, acceptance,
                producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    public LogConfig with(Retention other) {
        return new LogConfig(rolling, other, tiering, compaction, flushing, acceptance,
                producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    public LogConfig with(Tiering other) {
        return new LogConfig(rolling, retention, other, compaction, flushing, acceptance,
                producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    public LogConfig with(Flushing other) {
        return new LogConfig(rolling, retention, tiering, compaction, other, acceptance,
                producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    public LogConfig with(Acceptance other) {
        return new LogConfig(rolling, retention, tiering, compaction, flushing, other, producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    public LogConfig with(Compaction other) {
        return new LogConfig(rolling, retention, tiering, other, flushing, acceptance, producerIdExpirationMs,
                fileDeleteDelayMs);
    }

    /** Returns a copy that removes no records, here or in remote storage. A compacted log may still have gaps. */
    public LogConfig withoutDeletions() {
        return with(Retention.FOR_EVER)
                .with(new Tiering(tiering.isOn(), Retention.FOR_EVER, tiering.isCopying(), false,
                        tiering.lag(),
                        BacklogLimit.NONE))
                .with(new Compaction(compaction.isOn(), compaction.minCleanableRatio(), Long.MAX_VALUE,
                        Long.MAX_VALUE, Long.MAX_VALUE));
    }

    public LogConfig withProducerIdExpirationMs(int ms) {
        return new LogConfig(rolling, retention, tiering, compaction, flushing, acceptance, ms,
                fileDeleteDelayMs);
    }

    /**
     * When the active segment is rolled.
     *
     * @param segmentBytes {@code segment.bytes}: its maximal size
     * @param segmentMs {@code segment.ms}: the maximal difference between timestamps in it
     * @param segmentJitterMs {@code segment.jitter.ms}: the maximal random reduction of {@code segmentMs}, so that the
     *     partitions of a topic do not all roll at once
     * @param segmentIndexBytes {@code segment.index.bytes}: the maximal size of each of its indexes; a segment takes
     *     its first batch however small this is
     * @param indexIntervalBytes {@code index.interval.bytes}: the number of bytes between index entries
     */
    public record Rolling(int segmentBytes, long segmentMs, long segmentJitterMs, int segmentIndexBytes,
            int indexIntervalBytes) {
        public static final Rolling DEFAULT = new Rolling(1 << 30, 604_800_000L, 0, 10 << 20,
                OffsetIndex.DEFAULT_INTERVAL_BYTES);

        public Rolling {
            if (segmentBytes < 1)
                throw new IllegalArgumentException("segment.bytes " + segmentBytes);
            if (indexIntervalBytes < 0)
                throw new IllegalArgumentException("index.interval.bytes " + indexIntervalBytes);
            if (segmentIndexBytes < 1)
                throw new IllegalArgumentException("segment.index.bytes " + segmentIndexBytes);
        }
    }

    /**
     * How long closed segments are kept.
     *
     * @param ms {@code retention.ms}: the maximal age of their newest record; negative for no limit
     * @param bytes {@code retention.bytes}: the maximal size of the log; negative for no limit
     * @param isFromArrival {@code retention.from.arrival.enable}: whether a record is at most as old as its write
     */
    public record Retention(long ms, long bytes, boolean isFromArrival) {
        public static final Retention DEFAULT = new Retention(604_800_000L, -1);

        /** Closed segments are kept until their records are deleted (DeleteRecords). */
        public static final Retention FOR_EVER = new Retention(-1, -1);

        /** Creates a retention that goes by timestamps alone, as Kafka's does. */
        public Retention(long ms, long bytes) {
            this(ms, bytes, false);
        }

        public boolean hasExpired(long timeMs, long nowMs) {
            return ms >= 0 && nowMs - timeMs > ms;
        }
    }

    /**
     * Whether closed segments are copied to remote storage.
     *
     * @param isOn {@code remote.storage.enable}
     * @param local {@code local.retention.ms} and {@code local.retention.bytes}: how long copied segments stay here
     * @param isCopying not {@code remote.log.copy.disable}: whether further segments are copied
     * @param isDeletedWhenOff {@code remote.log.delete.on.disable}: whether the copies are deleted once {@code isOn}
     *     becomes false
     */
    public record Tiering(boolean isOn, Retention local, boolean isCopying, boolean isDeletedWhenOff,
            CopyLag lag,
            BacklogLimit backlog) {
        public static final Tiering OFF = new Tiering(false, Retention.FOR_EVER, false, false, CopyLag.NONE,
                BacklogLimit.NONE);

        /** Whether each segment is copied before it may leave the disk. */
        public boolean isUploading() {
            return isOn && isCopying;
        }
    }

    /**
     * When a closed segment is copied: as soon as one of the two is reached, or local retention would delete it. Negative
     * for one that does not count.
     *
     * @param ms {@code remote.copy.lag.ms}: the age of its newest record
     * @param bytes {@code remote.copy.lag.bytes}: the size of the log after it
     */
    public record CopyLag(long ms, long bytes) {
        public static final CopyLag NONE = new CopyLag(0, 0);

        boolean isNone() {
            return ms == 0 || bytes == 0 || (ms < 0 && bytes < 0);
        }
    }

    /**
     * The limit of the backlog: the segments that local retention would delete, but that are not in remote storage yet.
     *
     * @param diskPercent {@code remote.log.backlog.max.disk.percent}: the share of a disk that all backlogs on it may take
     * @param deletes {@code remote.log.backlog.policy}: whether a leader beyond it deletes its backlog, instead of
     *     refusing records
     */
    public record BacklogLimit(int diskPercent, boolean deletes) {
        public static final BacklogLimit NONE = new BacklogLimit(100, false);
    }

    /**
     * Whether and when only the newest record of each key is kept.
     *
     * @param isOn {@code cleanup.policy} with {@code compact}
     * @param minCleanableRatio {@code min.cleanable.dirty.ratio}: the minimal dirty share of the log
     * @param minLagMs {@code min.compaction.lag.ms}: the minimal age of a record
     * @param maxLagMs {@code max.compaction.lag.ms}: the age of a record at which the log is compacted whatever its
     *     dirty share is
     * @param deleteRetentionMs {@code delete.retention.ms}: how long a tombstone is kept after its first compaction
     * @param isFromArrival {@code retention.from.arrival.enable}: as in {@link Retention}, for {@code minLagMs}
     */
    public record Compaction(boolean isOn, double minCleanableRatio, long minLagMs, long maxLagMs,
            long deleteRetentionMs, boolean isFromArrival) {
        public static final Compaction OFF = new Compaction(false, 0.5, 0, Long.MAX_VALUE, 86_400_000L);

        /** Creates settings that go by timestamps alone, as Kafka's do. */
        public Compaction(boolean isOn, double minCleanableRatio, long minLagMs, long maxLagMs,
                long deleteRetentionMs) {
            this(isOn, minCleanableRatio, minLagMs, maxLagMs, deleteRetentionMs, false);
        }
    }

    /**
     * When appended records are synced to disk, in addition to rolling and closing.
     *
     * @param messages {@code flush.messages}: the number of unflushed records; with 1 each acknowledgement waits for
     *     the flush
     * @param ms {@code flush.ms}: the age of the oldest unflushed record
     */
    public record Flushing(long messages, long ms) {
        /** Left to the operating system, as in Kafka by default. */
        public static final Flushing NEVER = new Flushing(Long.MAX_VALUE, Long.MAX_VALUE);

        /** Every record is on disk before it is acknowledged. */
        public static final Flushing ALWAYS = new Flushing(1, Long.MAX_VALUE);
    }

    /**
     * Which batches are accepted.
     *
     * @param maxMessageBytes {@code max.message.bytes}: the maximal size of a batch
     * @param logAppendTime {@code message.timestamp.type}: whether the broker's time replaces the producer's
     * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}: how far in the past a timestamp may be
     * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}: how far in the future a timestamp may be
     * @param records the requirements for the records in a batch
     * @param requiresAllAcks {@code min.acks}: whether every client's batch is treated as one with acks=all
     */
    public record Acceptance(int maxMessageBytes, boolean logAppendTime, long timestampBeforeMaxMs,
            long timestampAfterMaxMs, RecordRules records, boolean requiresAllAcks) {
        public static final Acceptance DEFAULT = new Acceptance(1_048_588, false, Long.MAX_VALUE, 3_600_000L);

        public Acceptance(int maxMessageBytes, boolean logAppendTime, long timestampBeforeMaxMs,
                long timestampAfterMaxMs) {
            this(maxMessageBytes, logAppendTime, timestampBeforeMaxMs, timestampAfterMaxMs,
                    RecordRules.DEFAULT, false);
        }
    }

    /**
     * The requirements for the records in a client's batch. The log does not decompress records; the code that receives
     * batches from clients does.
     *
     * @param keysNeeded {@code cleanup.policy} with {@code compact}: whether each record must have a key
     * @param maxRecordBytes {@code max.decompressed.message.bytes}: the maximal decompressed size of a record
     * @param compression {@code compression.type}: the codec in which batches are stored; null for the producer's
     * @param schemas the schemas that keys and values must have; null without schema validation
     * @param schedules {@code scheduler.enable}: what becomes of records with the headers of a schedule
     */
    public record RecordRules(boolean keysNeeded, int maxRecordBytes, @Nullable Compression compression,
            @Nullable SchemaRules schemas, ScheduleHandling schedules) {
        /** The decompressed size that any batch may have, and the largest record of a compacted topic. */
        public static final int MAX_UNPACKED_BYTES = 64 << 20;

        public static final RecordRules DEFAULT = new RecordRules(false, Integer.MAX_VALUE, null, null);

        public RecordRules(boolean keysNeeded, int maxRecordBytes, @Nullable Compression compression,
                @Nullable SchemaRules schemas) {
            this(keysNeeded, maxRecordBytes, compression, schemas, ScheduleHandling.REFUSE);
        }

        /** Returns whether each record must be a schedule or a cancellation. */
        public boolean areSchedules() {
            return schedules == ScheduleHandling.DELIVER;
        }
    }

    /** What a topic does with a record that names the target of a schedule. */
    public enum ScheduleHandling {
        /** Its producer has named the wrong topic, and would wait for the delivery in vain. */
        REFUSE,
        /** It is a record like any other. */
        STORE, DELIVER
    }
}

package io.tidemark.broker.transaction.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.coordinator.LogFormat;
import io.tidemark.common.metadata.record.TopicHistory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;

/**
 * The record format of {@code __transaction_state}. Writes the same bytes as Kafka 4.4, and reads all of Kafka's versions.
 *
 * <pre>
 *   key     version (int16) 0   transactional id
 *
 *   value   version (int16) 0 or 1
 *           producer id (int64)   producer epoch (int16)   timeout in ms (int32)   state (int8)
 *           partitions: null, or [topic, [partition (int32)]]
 *           last update in ms (int64)   start in ms (int64)
 *     1     tagged fields: 0 = previous producer id, 1 = next producer id, 2 = transaction version
 * </pre>
 *
 * <p>The copy of a deleted topic's marker has a key version that Kafka and earlier releases skip. It is a tombstone, so
 * compaction removes it after {@code delete.retention.ms}.
 *
 * <pre>
 *   key     version (int16) 10000   a TopicHistory (bytes)
 * </pre>
 */
public final class TransactionLogFormat implements LogFormat<TransactionsState, TransactionRecord> {
    private static final short KEY_VERSION = 0;
    private static final short MARKER_COPY_KEY_VERSION = 10_000;
    private static final short OLD = 0;
    private static final short WITH_TAGGED_FIELDS = 1;
    private static final int PREVIOUS_ID_TAG = 0;
    private static final int NEXT_ID_TAG = 1;
    private static final int VERSION_TAG = 2;

    @Override
    public TransactionsState empty() {
        return TransactionsState.EMPTY;
    }

    @Override
    public TransactionsState replay(TransactionsState before, TransactionRecord record) {
        return record.markerCopy() == null ? before.with(record) : before;
    }

    @Override
    public ByteBuffer key(TransactionRecord record) {
        TopicHistory copy = record.markerCopy();
        if (copy != null)
            return new FieldWriter().int16(MARKER_COPY_KEY_VERSION).bytes(copy.toByteString()).written();
        return new FieldWriter().int16(KEY_VERSION).string(record.transactionalId()).written();
    }

    // ---- writing

    @Override
    public @Nullable ByteBuffer value(TransactionRecord record) {
        StoredTransaction stored = record.stored();
        if (stored == null)
            return null;
        FieldWriter fields = new FieldWriter().int16(WITH_TAGGED_FIELDS).int64(stored.producer().id())
                .int16(stored.producer().epoch()).int32(stored.timeoutMs()).int8(stored.state().number());
        writePartitions(fields, stored);
        fields.int64(stored.updatedMs()).int64(stored.startMs());
        writeTagged(fields, stored);
        return fields.written();
    }

    private static void writePartitions(FieldWriter fields, StoredTransaction stored) {
        if (stored.state() == TransactionState.EMPTY) {
            fields.varint(0);
            return;
        }
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition each : stored.partitions())
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        fields.varint(byTopic.size() + 1);
        byTopic.forEach(
                (topic, partitions) -> fields.compactString(topic).compactInt32s(partitions).varint(0));
    }

    /** Omits fields that have their default values. */
    private static void writeTagged(FieldWriter fields, StoredTransaction stored) {
        long previousId = stored.producer().previousId();
        long nextId = stored.producer().nextId();
        boolean hasPrevious = previousId != StoredProducer.NO_ID;
        boolean hasNext = nextId != StoredProducer.NO_ID;
        boolean hasVersion = stored.version() != 0;
        fields.varint((hasPrevious ? 1 : 0) + (hasNext ? 1 : 0) + (hasVersion ? 1 : 0));
        if (hasPrevious)
            fields.varint(PREVIOUS_ID_TAG).varint(Long.BYTES).int64(previousId);
        if (hasNext)
            fields.varint(NEXT_ID_TAG).varint(Long.BYTES).int64(nextId);
        if (hasVersion)
            fields.varint(VERSION_TAG).varint(Short.BYTES).int16(stored.version());
    }

    // ---- reading

    @Override
    public @Nullable TransactionRecord read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader fields = new FieldReader(key);
        short version = fields.int16();
        if (version < 0)
            throw new IllegalArgumentException("A key has version " + version + ".");
        if (version == MARKER_COPY_KEY_VERSION)
            return markerCopy(fields);
        return version == KEY_VERSION
                ? new TransactionRecord(fields.string(),
                        value == null ? null : stored(new FieldReader(value)))
                : null;
    }

    private static TransactionRecord markerCopy(FieldReader key) {
        try {
            return TransactionRecord.copyOf(TopicHistory.parseFrom(key.byteString()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("The copy of a marker is malformed.", e);
        }
    }

    private static StoredTransaction stored(FieldReader fields) {
        short version = fields.int16();
        if (version < OLD || version > WITH_TAGGED_FIELDS)
            throw new IllegalArgumentException("A transaction has version " + version + ".");
        long id = fields.int64();
        short epoch = fields.int16();
        int timeoutMs = fields.int32();
        TransactionState state = TransactionState.of(fields.int8());
        PSortedSet<TopicPartition> partitions = version == OLD ? partitions(fields)
                : compactPartitions(fields);
        long updatedMs = fields.int64();
        long startMs = fields.int64();
        Tagged tagged = version == OLD ? new Tagged() : Tagged.read(fields);
        // Earlier coordinators raised the epoch beyond the last one, which no partition accepts. Such a transaction is
        // ended with the last valid epoch, and by the rules of version 0, since its records may have the same epoch.
        boolean isPastLast = epoch < 0;
        return new StoredTransaction(
                new StoredProducer(id, isPastLast ? StoredProducer.LAST_OF_MARKERS : epoch,
                        StoredProducer.NO_EPOCH, tagged.previousId, tagged.nextId),
                timeoutMs, isPastLast ? 0 : tagged.version, state, partitions, startMs, updatedMs);
    }

    private static PSortedSet<TopicPartition> partitions(FieldReader fields) {
        PSortedSet<TopicPartition> partitions = StoredTransaction.NO_PARTITIONS;
        for (int topics = fields.nullableCount(); topics > 0; topics--) {
            String topic = fields.string();
            for (int left = fields.count(); left > 0; left--)
                partitions = partitions.plus(new TopicPartition(topic, fields.int32()));
        }
        return partitions;
    }

    private static PSortedSet<TopicPartition> compactPartitions(FieldReader fields) {
        PSortedSet<TopicPartition> partitions = StoredTransaction.NO_PARTITIONS;
        for (int topics = fields.nullableCompactCount(); topics > 0; topics--) {
            String topic = fields.compactString();
            for (int left = fields.compactCount(); left > 0; left--)
                partitions = partitions.plus(new TopicPartition(topic, fields.int32()));
            fields.skipTaggedFields();
        }
        return partitions;
    }

    /** The tagged fields of a value. */
    private static final class Tagged {
        private long previousId = StoredProducer.NO_ID;
        private long nextId = StoredProducer.NO_ID;
        private short version;

        static Tagged read(FieldReader fields) {
            Tagged tagged = new Tagged();
            for (int left = fields.varint(); left > 0; left--) {
                int tag = fields.varint();
                int size = fields.varint();
                switch (tag) {
                    case PREVIOUS_ID_TAG -> tagged.previousId = fields.int64();
                    case NEXT_ID_TAG -> tagged.nextId = fields.int64();
                    case VERSION_TAG -> tagged.version = fields.int16();
                    default -> fields.skip(size);
                }
            }
            return tagged;
        }
    }
}

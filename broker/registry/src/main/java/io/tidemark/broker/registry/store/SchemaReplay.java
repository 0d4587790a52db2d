package io.tidemark.broker.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.text.Printable;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the records of {@code _schemas} to an image. Any client with the right can write to the topic, so a malformed
 * record is reported and skipped. Used by one thread at a time.
 */
final class SchemaReplay {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaReplay.class);
    private static final int MAX_LOGGED = 100;
    private static final int MAX_PROBLEM_CHARS = 500;

    private final AtomicLong invalidRecords = new AtomicLong();
    private final StoreContext context;

    SchemaReplay(StoreContext context) {
        this.context = context;
    }

    /** Returns how many records were malformed or contradicted earlier ones. Safe on any thread. */
    long invalidRecords() {
        return invalidRecords.get();
    }

    /** Called before the log is read from its start. */
    void reset() {
        invalidRecords.set(0);
    }

    /** @throws RecordBatchTooLargeException if a batch, or the image after it, does not fit into the heap */
    RegistryImage apply(RegistryImage before, MemoryRecords records) {
        RegistryImage image = before;
        ByteBuffer bytes = records.buffer();
        RecordBatch batch = new RecordBatch();
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeInBytes()) {
            if (!batch.wrap(bytes, at).isControl() && batch.recordCount() > 0)
                image = apply(image, batch);
        }
        return image;
    }

    private RegistryImage apply(RegistryImage before, RecordBatch batch) {
        RegistryImage image = before;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Long.MAX_VALUE);
                long offset = batch.baseOffset() + in.offsetDelta();
                // A compressed record can be large enough to exhaust the heap of every node, at every start.
                if (in.remaining() > SchemaTopic.MAX_MESSAGE_BYTES)
                    report(offset,
                            "It has more than " + SchemaTopic.MAX_MESSAGE_BYTES + " bytes. It is skipped.");
                else
                    image = apply(image, offset,
                            new SimpleRecord(in.timestampMs(), in.bytes(in.number()), in.bytes(in.number())));
                in.skipRemaining();
                if (image.heapBytes() - context.overdraftBytes() > context.budget().limitBytes())
                    throw new RecordBatchTooLargeException(
                            "the schemas up to offset " + offset + " take " + image.heapBytes() + " bytes");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return image;
    }

    private RegistryImage apply(RegistryImage image, long offset, SimpleRecord stored) {
        JsonNode key = null;
        JsonNode value = null;
        try {
            key = RegistryJson.parse(stored.key() == null ? "" : Utils.utf8(stored.key()));
            value = stored.value() == null ? null : RegistryJson.parse(Utils.utf8(stored.value()));
            RegistryRecord record = SchemaRecordFormat.decode(key, value, stored.timestamp());
            if (record instanceof RegistryRecord.PutVersion(SubjectVersion version))
                checkConflicts(image, version, offset);
            return record == null ? image : image.after(record);
        } catch (RegistryException e) {
            // A tombstone is how an operator removes an invalid record.
            if (stored.value() != null)
                report(offset, e.getMessage() + " It is skipped.");
            if (key == null || !SchemaRecordFormat.isVersionKey(key))
                return image;
            return image.afterUnreadable(SchemaRecordFormat.versionKey(key),
                    value == null ? 0 : value.path("id").asInt());
        }
    }

    /** An id keeps its first schema. A version cannot, since compaction will remove the earlier record. */
    private void checkConflicts(RegistryImage image, SubjectVersion added, long offset) {
        if (added.id() <= image.maxId(added.context()))
            image.versions().withId(added.id(), added.subject().wholeContext())
                    .filter(other -> !other.key().equals(added.key())).findFirst()
                    .filter(other -> !other.content().equals(added.content())).ifPresent(other -> {
                        throw RegistryError.NOT_PERMITTED
                                .exception("It gives id %d to %s, but %s has that id and another schema."
                                        .formatted(added.id(), added.key(), other.key()));
                    });
        image.versions().find(added.key(), true)
                .filter(old -> old.id() != added.id() || !old.content().equals(added.content()))
                .ifPresent(old -> report(offset,
                        "It replaces %s, which had id %d. Another registry has written it."
                                .formatted(old.key(), old.id())));
    }

    private void report(long offset, String problem) {
        if (invalidRecords.incrementAndGet() <= MAX_LOGGED)
            LOG.error("Invalid record at offset {} of {}: {}", offset, SchemaTopic.NAME,
                    Printable.of(problem, MAX_PROBLEM_CHARS));
    }
}

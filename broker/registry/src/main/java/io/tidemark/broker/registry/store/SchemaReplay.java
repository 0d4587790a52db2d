package io.tidemark.broker.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.text.Printable;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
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

    /** Returns how many records were malformed or contradicted earlier ones. Safe on any thread. */
    long invalidRecords() {
        return invalidRecords.get();
    }

    /** Called before the log is read from its start. */
    void reset() {
        invalidRecords.set(0);
    }

    RegistryImage apply(RegistryImage before, MemoryRecords records) {
        RegistryImage image = before;
        for (RecordBatch batch : records.batches()) {
            if (batch.isControlBatch())
                continue;
            try (CloseableIterator<Record> each = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                while (each.hasNext())
                    image = apply(image, each.next());
            }
        }
        return image;
    }

    private RegistryImage apply(RegistryImage image, Record stored) {
        JsonNode key = null;
        JsonNode value = null;
        try {
            key = RegistryJson.parse(stored.hasKey() ? Utils.utf8(stored.key()) : "");
            value = stored.hasValue() ? RegistryJson.parse(Utils.utf8(stored.value())) : null;
            RegistryRecord record = SchemaRecordFormat.decode(key, value, stored.timestamp());
            if (record instanceof RegistryRecord.PutVersion(SubjectVersion version))
                checkConflicts(image, version, stored.offset());
            return record == null ? image : image.after(record);
        } catch (RegistryException e) {
            report(stored.offset(), e.getMessage() + " It is skipped.");
            return key == null ? image
                    : image.afterUnreadable(SchemaRecordFormat.versionKey(key),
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

package io.tidemark.broker.registry.validation;

import io.tidemark.broker.produce.FieldObserver;
import io.tidemark.broker.registry.state.RegistryImage;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the distinct schemas of a batch's keys, or of its values. Owned by the partition's shard. */
final class ObservedIds {
    /** Bounds the lookups on the shard; a batch with more schemas is examined in the pool. */
    private static final int MAX_DISTINCT = 32;

    private final @Nullable SubjectRule rule;
    private final Set<SchemaIdentifier> distinct = new HashSet<>();
    private boolean isComplete = true;
    private boolean isValidated;
    private boolean isInSchemaHeader;
    private @Nullable SchemaIdentifier current;
    private @Nullable SchemaIdentifier previous;

    /** @param rule null if this side of the records is not validated */
    ObservedIds(@Nullable SubjectRule rule) {
        this.rule = rule;
    }

    void data(ByteBuffer bytes, int at, long length) {
        isValidated = rule != null && length >= 0;
        if (isValidated)
            current = SchemaIdentifier.inPrefix(bytes, at, length);
    }

    void header(FieldObserver.Kind kind, ByteBuffer bytes, int at, long length) {
        if (kind == FieldObserver.Kind.HEADER_NAME)
            isInSchemaHeader = rule != null && rule.side().isHeader(bytes, at, length);
        else if (isInSchemaHeader)
            current = SchemaIdentifier.inHeader(bytes, at, length);
    }

    void endRecord() {
        if (!isValidated || (current != null && current.equals(previous)))
            return;
        previous = current;
        if (current == null || (distinct.size() == MAX_DISTINCT && !distinct.contains(current)))
            isComplete = false;
        else
            distinct.add(current);
    }

    /** Returns whether each record is known to have a permitted schema, without parsing any. */
    boolean arePermitted(RegistryImage image, RecordNames names) {
        if (rule == null)
            return true;
        for (SchemaIdentifier each : distinct) {
            if (rule.find(image, each, names::known).isEmpty())
                return false;
        }
        return isComplete;
    }
}

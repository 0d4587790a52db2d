package io.tidemark.common.metadata.record;

import com.google.protobuf.UnknownFieldSet;
import java.util.Map;

/**
 * Merges the fields that newer nodes wrote. All events about one thing give the same meaning the same number and type,
 * so the newest value of a field that this node does not know is that of the last event that has it.
 */
public final class UnknownFields {
    private UnknownFields() {}

    /**
     * The fields after an event that has the unknown fields {@code newer}, which replace those with the same number.
     */
    public static UnknownFieldSet replace(UnknownFieldSet kept, UnknownFieldSet newer) {
        if (newer.isEmpty())
            return kept;
        if (kept.isEmpty())
            return newer;
        UnknownFieldSet.Builder merged = kept.toBuilder();
        for (Map.Entry<Integer, UnknownFieldSet.Field> field : newer.asMap().entrySet())
            merged.addField(field.getKey(), field.getValue());
        return merged.build();
    }

    /** {@code kept} without the field with this number. */
    public static UnknownFieldSet without(UnknownFieldSet kept, int number) {
        return kept.hasField(number) ? kept.toBuilder().clearField(number).build() : kept;
    }
}

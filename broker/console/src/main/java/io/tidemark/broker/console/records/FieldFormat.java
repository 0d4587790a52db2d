package io.tidemark.broker.console.records;

import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.IntegerFormat;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.SearchFilters;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Stream;

/** How keys or values are shown and typed. The integers are those of Kafka's serializers. */
public enum FieldFormat {
    AUTOMATIC, TEXT, HEX, INT32, INT64;

    /** Returns the format that a page's parameters choose. {@code format} applies to keys unless they have their own. */
    static FieldFormat of(Visit visit, RecordPart part) {
        return named(visit.text(
                part == RecordPart.KEY && !visit.all("key-format").isEmpty() ? "key-format" : "format"));
    }

    static FieldFormat named(String name) {
        return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst()
                .orElse(AUTOMATIC);
    }

    /** Its name in an address. */
    public String parameter() {
        return this == AUTOMATIC ? "" : name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return switch (this) {
            case AUTOMATIC -> "Automatic";
            case TEXT -> "Text";
            case HEX -> "Hex";
            case INT32 -> "32-bit integer";
            case INT64 -> "64-bit integer";
        };
    }

    boolean isInteger() {
        return this == INT32 || this == INT64;
    }

    int integerBytes() {
        return this == INT32 ? Integer.BYTES : Long.BYTES;
    }

    /** Returns the bytes that are shown as this text. */
    byte[] parse(String text) throws CommandException {
        return switch (this) {
            case AUTOMATIC, TEXT -> text.getBytes(StandardCharsets.UTF_8);
            case HEX -> SearchFilters.hex(text);
            case INT32 -> IntegerFormat.INT32.parse(text);
            case INT64 -> IntegerFormat.INT64.parse(text);
        };
    }
}

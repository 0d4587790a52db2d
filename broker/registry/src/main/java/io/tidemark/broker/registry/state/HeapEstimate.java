package io.tidemark.broker.registry.state;

import org.jspecify.annotations.Nullable;

/** Estimates the heap that the parts of an image use, with their entries in its indexes. */
final class HeapEstimate {

    private static final int VERSION_BYTES = 300;
    private static final int REFERENCE_BYTES = 200;
    private static final int ENTRY_BYTES = 100;
    private static final int STRING_BYTES = 44;
    private static final char LAST_LATIN_1 = 0xFF;

    private HeapEstimate() {}

    static long of(SubjectVersion version) {
        SchemaContent content = version.content();
        long bytes = VERSION_BYTES + of(version.subject().toString()) + of(content.text())
                + of(content.metadata())
                + of(content.ruleSet());
        for (VersionReference each : content.references())
            bytes += REFERENCE_BYTES + of(each.name()) + of(each.subject());
        return bytes;
    }

    /** Returns the size of a config or a mode; 0 for null. */
    static long ofSetting(SubjectName scope, @Nullable Object setting) {
        return setting == null ? 0 : ofEntry(scope.toString()) + of(setting.toString());
    }

    static long ofEntry(String name) {
        return ENTRY_BYTES + of(name);
    }

    private static long of(@Nullable String text) {
        if (text == null)
            return 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_LATIN_1)
                return STRING_BYTES + 2L * text.length();
        }
        return STRING_BYTES + (long) text.length();
    }
}

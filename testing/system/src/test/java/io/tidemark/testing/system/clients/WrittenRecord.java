package io.tidemark.testing.system.clients;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A record that every client writes.
 *
 * @param content key, value and headers, in the format of the programs' output lines
 */
record WrittenRecord(int partition, String content) {
    /** Creates a record with one header. */
    static WrittenRecord of(int partition, @Nullable String key, @Nullable String value, String header,
            String headerValue) {
        return new WrittenRecord(partition,
                encoded(key) + "\t" + encoded(value) + "\t" + header + "=" + encoded(headerValue));
    }

    static String encoded(@Nullable String text) {
        return text == null ? "-"
                : Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    static @Nullable String decoded(String field) {
        return field.equals("-") ? null
                : new String(Base64.getDecoder().decode(field), StandardCharsets.UTF_8);
    }

    /** Formats the record as a line of the programs' input file. */
    String line() {
        return partition + "\t" + content;
    }
}

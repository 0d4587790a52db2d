package io.tidemark.common.config;

import io.tidemark.common.text.PropertiesDecoder;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;

/**
 * The entries of a properties file, in their order. Accepts UTF-8, UTF-16 with a byte-order mark,
 * comments in another encoding, and unusual blanks.
 *
 * @param entries the values by name; the last of several lines with one name counts, as in Kafka
 * @param repeated the names that the file contains more than once
 */
public record PropertiesText(Map<String, String> entries, Set<String> repeated) {
    /** The bound on the size of a file. */
    public static final int MAX_FILE_BYTES = 1 << 20;
    /** The bound on the number of names. */
    public static final int MAX_ENTRIES = 10_000;
    /** The bound on the value of a known key, which may be a certificate in PEM. */
    public static final int MAX_VALUE_CHARS = 1 << 16;

    /**
     * Parses the syntax of {@link Properties}. Bytes that are invalid in the file's encoding become
     * {@link TextEncoding#MALFORMED}.
     */
    static PropertiesText parse(ByteBuffer bytes) throws ConfigException {
        if (bytes.remaining() > MAX_FILE_BYTES)
            throw problem("has " + bytes.remaining() + " bytes, but may have " + MAX_FILE_BYTES + " at most");
        String text = decode(bytes);
        String beginning = text.stripLeading();
        if (beginning.startsWith("{") || beginning.startsWith("<"))
            throw problem("is not a properties file: save it as plain text, with lines such as node.id=1");
        Collector collector = new Collector();
        try {
            collector.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw problem(
                    "has a \\u without four hexadecimal digits: write \\\\u if a backslash is meant");
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be read", e);
        }
        check(collector.entries);
        return new PropertiesText(collector.entries, collector.repeated);
    }

    private static String decode(ByteBuffer bytes) throws ConfigException {
        try {
            return PropertiesDecoder.decode(Utils.toArray(bytes));
        } catch (IOException _) {
            throw problem(TextEncoding.ZERO_BYTES);
        }
    }

    /** Returns a copy with other values for some names, which need not be in the file. */
    PropertiesText with(Map<String, String> overrides) {
        Map<String, String> all = new LinkedHashMap<>(entries);
        all.putAll(overrides);
        return new PropertiesText(all, repeated);
    }

    private static void check(Map<String, String> entries) throws ConfigException {
        if (entries.size() > MAX_ENTRIES)
            throw problem("sets " + entries.size() + " keys, but may set " + MAX_ENTRIES + " at most");
    }

    private static ConfigException problem(String what) {
        return new ConfigException(List.of("The file " + what + "."));
    }

    /** Records the order of the entries and repeated names, which {@link Properties} does not keep. */
    private static final class Collector extends Properties {
        private static final long serialVersionUID = 1;

        private final transient Map<String, String> entries = new LinkedHashMap<>();
        private final transient Set<String> repeated = new LinkedHashSet<>();

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Used only by the thread that parses.
        public Object put(Object name, Object value) {
            if (entries.put((String) name, (String) value) != null)
                repeated.add((String) name);
            return value;
        }
    }
}

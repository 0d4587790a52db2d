package io.tidemark.cli.kafka.producer;

import io.tidemark.cli.kafka.ToolProperties;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.MalformedLine;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The line format of Kafka's console producer: a value, after headers and a key if the properties {@code parse.headers}
 * and {@code parse.key} are on, as in {@code h1:v1,h2:v2<TAB>key<TAB>value}.
 */
final class ConsoleLineFormat {
    /** Maps each byte to one character, so that text is found and cut without changing a byte. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final Map<String, String> properties;
    private final boolean hasHeaders;
    private final boolean hasKey;
    private final boolean isLenient;
    private final @Nullable String nullMarker;
    private final String headersDelimiter;
    private final String headersSeparator;
    private final String headerKeySeparator;
    private final String keySeparator;

    /** Creates the format from properties, of which unknown ones are ignored. */
    ConsoleLineFormat(Map<String, String> properties) throws CommandException {
        this.properties = properties;
        hasHeaders = ToolProperties.isOn(properties, "parse.headers", false);
        hasKey = ToolProperties.isOn(properties, "parse.key", false);
        isLenient = ToolProperties.isOn(properties, "ignore.error", false);
        nullMarker = properties.containsKey("null.marker") ? separator("null.marker", "") : null;
        headersDelimiter = separator("headers.delimiter", "\t");
        headersSeparator = separator("headers.separator", ",");
        headerKeySeparator = separator("headers.key.separator", ":");
        keySeparator = separator("key.separator", "\t");
    }

    private String separator(String property, String otherwise) throws CommandException {
        String text = properties.getOrDefault(property, otherwise);
        if (text.isEmpty())
            throw new CommandException(
                    "The property " + property + " is empty; it takes at least one character");
        return new String(text.getBytes(StandardCharsets.UTF_8), BYTES);
    }

    /** Converts a line to a record. */
    ProducerRecord<byte[], byte[]> record(String topic, byte[] line) throws MalformedLine {
        String rest = new String(line, BYTES);
        String headers = hasHeaders ? before(headersDelimiter, rest, "headers") : null;
        if (headers != null)
            rest = rest.substring(headers.length() + headersDelimiter.length());
        String key = hasKey ? before(keySeparator, rest, "a key") : null;
        if (key != null)
            rest = rest.substring(key.length() + keySeparator.length());
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, bytes(key), bytes(rest));
        if (headers != null && !headers.equals(nullMarker)) {
            for (String header : headers.split(Pattern.quote(headersSeparator)))
                addHeader(record, header);
        }
        return record;
    }

    /** Returns the text before a separator; null if there is none and errors are ignored. */
    private @Nullable String before(String separator, String text, String what) throws MalformedLine {
        int end = text.indexOf(separator);
        if (end >= 0)
            return text.substring(0, end);
        if (isLenient)
            return null;
        throw new MalformedLine("has no '" + utf8(separator).replace("\t", "\\t") + "' after " + what);
    }

    private void addHeader(ProducerRecord<byte[], byte[]> record, String header) throws MalformedLine {
        String name = before(headerKeySeparator, header, "the name of a header");
        if (name == null)
            record.headers().add(utf8(header), null);
        else
            record.headers().add(utf8(name),
                    bytes(header.substring(name.length() + headerKeySeparator.length())));
    }

    private static String utf8(String text) {
        return new String(text.getBytes(BYTES), StandardCharsets.UTF_8);
    }

    private byte @Nullable [] bytes(@Nullable String text) {
        return text == null || text.equals(nullMarker) ? null : text.getBytes(BYTES);
    }
}

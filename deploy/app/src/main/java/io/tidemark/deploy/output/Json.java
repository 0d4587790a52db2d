package io.tidemark.deploy.output;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.replication.inspect.Finding;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON to a command's output: one line for each top-level object, with its fields in a fixed order. A long is a
 * number; bytes are a string if they are UTF-8, otherwise base64 under another name.
 */
public final class Json {
    private static final Base64.Encoder BASE64 = Base64.getEncoder();

    private final JsonLines lines;
    private final JsonGenerator generator;

    public Json(Writer out) {
        lines = new JsonLines(out);
        generator = lines.generator();
    }

    /** Writes the fields of an object. */
    public interface Content {
        void write() throws IOException;
    }

    /** Writes a top-level object on a line of its own. */
    public void line(Content fields) {
        lines.line(_ -> fields.write());
    }

    /** Writes a field that is an array of objects. */
    public <T> void array(String name, List<T> elements, Element<T> element) throws IOException {
        generator.writeArrayFieldStart(name);
        for (T each : elements) {
            generator.writeStartObject();
            element.write(each);
            generator.writeEndObject();
        }
        generator.writeEndArray();
    }

    /** Writes a field that is an array of numbers. */
    public void numbers(String name, List<Long> values) throws IOException {
        generator.writeArrayFieldStart(name);
        for (Long each : values) generator.writeNumber(each);
        generator.writeEndArray();
    }

    /** Writes a field that is an array of strings. */
    public void texts(String name, List<String> values) throws IOException {
        generator.writeArrayFieldStart(name);
        for (String each : values) generator.writeString(each);
        generator.writeEndArray();
    }

    /** Writes a field that is an object. */
    public void object(String name, Content fields) throws IOException {
        generator.writeObjectFieldStart(name);
        fields.write();
        generator.writeEndObject();
    }

    public void findings(String name, List<Finding> findings) throws IOException {
        array(name, findings, this::finding);
    }

    /** The fields of a finding. */
    public void finding(Finding finding) throws IOException {
        text("file", finding.file().toString());
        number("position", finding.position() < 0 ? null : (Long) finding.position());
        number("offset", finding.offset() < 0 ? null : (Long) finding.offset());
        text("what", finding.description());
    }

    public void text(String name, @Nullable String value) throws IOException {
        generator.writeStringField(name, value);
    }

    public void flag(String name, boolean value) throws IOException {
        generator.writeBooleanField(name, value);
    }

    public void number(String name, @Nullable Long value) throws IOException {
        if (value == null)
            generator.writeNullField(name);
        else
            generator.writeNumberField(name, value);
    }

    public void decimal(String name, double value) throws IOException {
        generator.writeNumberField(name, value);
    }

    /** Writes bytes as {@code name} if they are text or null, otherwise as {@code nameBase64}. */
    public void bytes(String name, @Nullable ByteBuffer value) throws IOException {
        String text = value == null ? null : InspectedText.text(value);
        if (value == null || text != null)
            text(name, text);
        else
            text(name + "Base64",
                    StandardCharsets.US_ASCII.decode(BASE64.encode(value.duplicate())).toString());
    }

    /** Writes a timestamp as {@code nameMs} and, in ISO 8601, as {@code name}. */
    public void time(String name, @Nullable Long timestampMs) throws IOException {
        number(name + "Ms", timestampMs);
        text(name, timestampMs == null || timestampMs == -1 ? null : InspectedText.iso(timestampMs));
    }

    /** Writes one element of an array. */
    public interface Element<T> {
        void write(T element) throws IOException;
    }
}

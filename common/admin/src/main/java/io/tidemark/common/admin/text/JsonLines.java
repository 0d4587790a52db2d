package io.tidemark.common.admin.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import io.tidemark.common.text.SharedJson;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as JSON objects, one per line, without characters that a terminal would interpret.
 *
 * <p>A record's components are the fields, in their order, so renaming or reordering them changes the output. A value
 * is a string, a path, a number, a boolean, a collection, a stream of longs, a map, {@link RawJson}, another record, or null,
 * which an empty optional stands for as well.
 *
 * <p>A {@link ByteBuffer} is a string if it is valid UTF-8, and otherwise base64 under a key that ends
 * in {@value #BASE64}.
 *
 * <p>Jackson's object mapper is not used, because it would add to the start-up time of every command.
 */
public final class JsonLines {
    /** The suffix of the key of bytes that are not text. */
    public static final String BASE64 = "Base64";

    /** Leaves a component out if it is null or an empty optional. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface OmitNull {}

    /** Writes the fields of a record or map as fields of the enclosing object; none if it is null. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Inline {}

    /** Sets a key that cannot be the name of a component. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Key {
        String value();
    }

    /** Reads the field and not its accessor: the launcher makes reflective calls of methods start fast and run slowly. */
    private record Component(String key, Field field, boolean omitsNull, boolean isInline) {
        static Component of(RecordComponent component) {
            Key key = component.getAnnotation(Key.class);
            try {
                Field field = component.getDeclaringRecord().getDeclaredField(component.getName());
                field.setAccessible(true);
                return new Component(key == null ? component.getName() : key.value(), field,
                        component.isAnnotationPresent(OmitNull.class),
                        component.isAnnotationPresent(Inline.class));
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException("Failed to find the field of " + component, e);
            }
        }

        @Nullable
        Object read(Object record) {
            try {
                Object value = field.get(record);
                if (value instanceof OptionalLong number)
                    return number.isPresent() ? (Long) number.getAsLong() : null;
                return value instanceof Optional<?> optional ? optional.orElse(null) : value;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Failed to read " + field, e);
            }
        }
    }

    /** What a decoder puts in the place of bytes that are not UTF-8; valid text may have it too. */
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;
    private static final CharacterEscapes ESCAPES = new UnsafeCharacterEscapes();
    private static final ClassValue<List<Component>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents()).map(Component::of).toList();
        }
    };

    private final JsonGenerator generator;

    public JsonLines(Writer out) {
        try {
            // Jackson calls its writer for each character that it escapes, such as the quotes of a value in JSON.
            this.generator = SharedJson.STREAMS.createGenerator(new UnsynchronizedBufferedWriter(out))
                    .setCharacterEscapes(ESCAPES).setRootValueSeparator(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a record on a line of its own, and keeps nothing of it. */
    public void write(Record line) {
        line(_ -> writeFields(line));
    }

    /** Writes the fields of an object. */
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    /** Writes an object field by field, for a file format. Commands print records with {@link #write}. */
    public void line(Fields fields) {
        try {
            generator.writeStartObject();
            fields.write(generator);
            generator.writeEndObject();
            generator.writeRaw('\n');
            generator.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeValue(@Nullable Object value) throws IOException {
        switch (value) {
            case null -> generator.writeNull();
            case String text -> generator.writeString(text);
            case Path path -> generator.writeString(path.toString());
            case Boolean flag -> generator.writeBoolean(flag);
            case Double decimal -> generator.writeNumber(decimal);
            case Long number -> generator.writeNumber(number);
            case Integer number -> generator.writeNumber(number);
            case Short number -> generator.writeNumber(number);
            case RawJson json -> generator.writeRawValue(json.escaped());
            case Collection<?> elements -> writeArray(elements.iterator());
            case LongStream numbers -> writeArray(numbers.iterator());
            default -> writeObject(value);
        }
    }

    private void writeArray(Iterator<?> elements) throws IOException {
        generator.writeStartArray();
        while (elements.hasNext())
            writeValue(elements.next());
        generator.writeEndArray();
    }

    private void writeObject(Object object) throws IOException {
        generator.writeStartObject();
        writeFields(object);
        generator.writeEndObject();
    }

    private void writeFields(Object object) throws IOException {
        if (object instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> each : map.entrySet()) writeField((String) each.getKey(), each.getValue());
            return;
        }
        if (!(object instanceof Record))
            throw new IllegalArgumentException("Cannot write " + object.getClass().getName() + " as JSON");
        for (Component each : COMPONENTS.get(object.getClass())) {
            Object value = each.read(object);
            if (each.isInline && value != null)
                writeFields(value);
            else if (value != null || !(each.isInline || each.omitsNull))
                writeField(each.key, value);
        }
    }

    private void writeField(String key, @Nullable Object value) throws IOException {
        if (value instanceof ByteBuffer bytes) {
            writeBytes(key, bytes);
        } else {
            generator.writeFieldName(key);
            writeValue(value);
        }
    }

    private void writeBytes(String key, ByteBuffer buffer) throws IOException {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT_CHARACTER) < 0 || TextEncoding.isUtf8(bytes))
            generator.writeStringField(key, text);
        else
            generator.writeStringField(key + BASE64, Base64.getEncoder().encodeToString(bytes));
    }

    /**
     * Escapes in JSON the characters for which {@link ConsoleText#isUnsafe} holds. JSON itself requires that only for the
     * first 32, and a parser restores them all.
     */
    private static final class UnsafeCharacterEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;
        private static final int DELETE = 0x7f;

        private final int[] ascii = standardAsciiEscapesForJSON();

        UnsafeCharacterEscapes() {
            ascii[DELETE] = ESCAPE_STANDARD;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii.clone();
        }

        /** Called for each character that is not ASCII. */
        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return ConsoleText.isUnsafe(character)
                    ? new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character))
                    : null;
        }
    }
}

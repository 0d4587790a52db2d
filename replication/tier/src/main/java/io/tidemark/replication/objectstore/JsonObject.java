package io.tidemark.replication.objectstore;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the objects that describe others, as JSON. Each has a field {@code format}; later releases may add
 * fields without changing it.
 *
 * <p>The last field, {@code "crc32c":"0123abcd"}, is the checksum of all bytes before its comma. Objects of earlier releases
 * lack it, and these releases ignore it.
 */
public final class JsonObject {
    /** The format that this release reads and writes. */
    public static final int FORMAT = 1;

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private static final String CHECKSUM = ",\"crc32c\":\"%08x\"}";
    private static final int CHECKSUM_BYTES = CHECKSUM.formatted(0).length();

    /** What the objects of all formats have. */
    private static final class Header {
        @JsonProperty
        int format;

        @JsonProperty
        @Nullable
        String crc32c;
    }

    /** Marks a text in a record that the objects of earlier releases lack. It is read as empty then. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface EmptyIfAbsent {}

    private JsonObject() {}

    public static ByteBuffer encode(Object value) throws IOException {
        byte[] json = JSON.writeValueAsBytes(value);
        int covered = json.length - 1;
        return ByteBuffer.allocate(covered + CHECKSUM_BYTES).put(json, 0, covered)
                .put(checksumField(json, covered))
                .flip();
    }

    private static byte[] checksumField(byte[] json, int covered) {
        CRC32C checksum = new CRC32C();
        checksum.update(json, 0, covered);
        return CHECKSUM.formatted(checksum.getValue()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads an object; one that is larger than {@code maxBytes} counts as damaged. Blocks. */
    public static <T> T read(ObjectStore store, String name, int maxBytes, Class<T> type) throws IOException {
        return decode(name, store.read(name, 0, maxBytes), type);
    }

    /** As {@link #read}; returns nothing if there is no such object. */
    public static <T> Optional<T> find(ObjectStore store, String name, int maxBytes, Class<T> type)
            throws IOException {
        try {
            return Optional.of(read(store, name, maxBytes, type));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    /** Parses the remaining bytes of a buffer; {@code name} is for error messages. */
    public static <T> T decode(String name, ByteBuffer content, Class<T> type) throws IOException {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        try {
            Header header = JSON.readValue(bytes, Header.class);
            if (header != null && header.crc32c != null && !endsWithChecksum(bytes))
                throw new DamagedObjectException(
                        "the object " + name + " is damaged: its checksum does not match");
            if (header == null || header.format != FORMAT)
                throw new DamagedObjectException(
                        "the object " + name + " has a format that this release lacks");
            return parse(bytes, type);
        } catch (JacksonException | CharConversionException e) {
            throw damaged(name, e);
        }
    }

    private static <T> T parse(byte[] bytes, Class<T> type) throws IOException {
        List<RecordComponent> optional = Stream.ofNullable(type.getRecordComponents()).flatMap(Arrays::stream)
                .filter(each -> each.isAnnotationPresent(EmptyIfAbsent.class)).toList();
        if (optional.isEmpty())
            return JSON.readValue(bytes, type);
        ObjectNode fields = JSON.readValue(bytes, ObjectNode.class);
        optional.forEach(each -> fields.putIfAbsent(each.getName(), fields.textNode("")));
        return JSON.treeToValue(fields, type);
    }

    private static boolean endsWithChecksum(byte[] bytes) {
        int covered = bytes.length - CHECKSUM_BYTES;
        return covered > 0
                && Arrays.equals(bytes, covered, bytes.length, checksumField(bytes, covered), 0,
                        CHECKSUM_BYTES);
    }

    public static DamagedObjectException damaged(String name, Exception cause) {
        String reason = cause instanceof JacksonException json ? json.getOriginalMessage()
                : cause.getMessage();
        return new DamagedObjectException("the object " + name + " is damaged: " + reason);
    }
}

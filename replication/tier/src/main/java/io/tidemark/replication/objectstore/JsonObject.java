package io.tidemark.replication.objectstore;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import io.tidemark.common.text.SharedJson;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the objects that describe others, as JSON. Each has a field {@code format}; later releases may add
 * fields without changing it. A missing field is damage, unless it is marked with {@code Nulls.AS_EMPTY}.
 *
 * <p>The last field, {@code "crc32c":"0123abcd"}, is the checksum of all bytes before its comma. Objects of earlier releases
 * lack it, and these releases ignore it.
 */
public final class JsonObject {
    /** The format that this release reads and writes. */
    public static final int FORMAT = 1;

    private static final ObjectReader READER = SharedJson.mapper().reader()
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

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

    private JsonObject() {}

    public static ByteBuffer encode(Object value) throws IOException {
        byte[] json = SharedJson.mapper().writeValueAsBytes(value);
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
            Header header = READER.readValue(bytes, Header.class);
            if (header != null && header.crc32c != null && !endsWithChecksum(bytes))
                throw new DamagedObjectException(
                        "the object " + name + " is damaged: its checksum does not match");
            if (header == null || header.format != FORMAT)
                throw new DamagedObjectException(
                        "the object " + name + " has a format that this release lacks");
            return READER.readValue(bytes, type);
        } catch (JacksonException | CharConversionException e) {
            throw damaged(name, e);
        }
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

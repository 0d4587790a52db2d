package io.tidemark.replication.tier;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads and writes the objects that describe others, as JSON. Each has a field {@code format}; later releases may add
 * fields without changing it.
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

    /** What the objects of all formats have. */
    private record Header(int format) {}

    private JsonObject() {}

    public static ByteBuffer encode(Object value) throws IOException {
        return ByteBuffer.wrap(JSON.writeValueAsBytes(value));
    }

    /** Reads an object; one that is larger than {@code maxBytes} counts as damaged. Blocks. */
    public static <T> T read(ObjectStore store, String name, int maxBytes, Class<T> type) throws IOException {
        ByteBuffer read = store.read(name, 0, maxBytes);
        byte[] bytes = new byte[read.remaining()];
        read.get(bytes);
        try {
            Header header = JSON.readValue(bytes, Header.class);
            if (header == null || header.format != FORMAT)
                throw new DamagedObjectException(
                        "the object " + name + " has a format that this release lacks");
            return JSON.readValue(bytes, type);
        } catch (JacksonException e) {
            throw damaged(name, e);
        }
    }

    static DamagedObjectException damaged(String name, Exception cause) {
        String reason = cause instanceof JacksonException json ? json.getOriginalMessage()
                : cause.getMessage();
        return new DamagedObjectException("the object " + name + " is damaged: " + reason);
    }
}

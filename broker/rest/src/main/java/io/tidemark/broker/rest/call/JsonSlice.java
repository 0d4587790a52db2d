package io.tidemark.broker.rest.call;

import com.fasterxml.jackson.core.JsonParser;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A JSON value as it was sent: a part of a body that is valid JSON in UTF-8. Its methods throw a {@link RestError} if the
 * value is not of their kind.
 *
 * @param end exclusive
 * @param hasEscapes whether it is a string with a backslash
 */
@SuppressWarnings("ArrayRecordComponent") // All slices share the body, and are never compared.
public record JsonSlice(byte[] body, int start, int end, boolean hasEscapes) {
    /** Returns the value's own bytes. */
    public ByteBuffer raw() {
        return ByteBuffer.wrap(body, start, end - start);
    }

    /** Returns the content of a string in UTF-8. */
    public ByteBuffer utf8() {
        if (body[start] != '"')
            throw RestError.invalid("a string is expected.");
        if (!hasEscapes)
            return ByteBuffer.wrap(body, start + 1, end - start - 2);
        try (JsonParser parser = SharedJson.STREAMS.createParser(body, start, end - start)) {
            parser.nextToken();
            return StandardCharsets.UTF_8.newEncoder().encode(
                    CharBuffer.wrap(parser.getTextCharacters(), parser.getTextOffset(),
                            parser.getTextLength()));
        } catch (IOException _) {
            throw RestError.invalid("the string has half a surrogate pair, which UTF-8 cannot store.");
        }
    }

    public ByteBuffer base64() {
        try {
            return Base64.getDecoder().decode(utf8());
        } catch (IllegalArgumentException _) {
            throw RestError.invalid("the string is not base64.");
        }
    }
}

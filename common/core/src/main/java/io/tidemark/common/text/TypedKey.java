package io.tidemark.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A key that a user has typed or copied. Besides its own bytes, it stands for the keys that the tools show in that way:
 * with escapes, in hex, or as the same JSON with other blanks and escapes. The stored progress of a redrive depends on
 * which keys those are. Immutable.
 */
public final class TypedKey {
    private final String text;
    private final List<ByteBuffer> spellings;
    private final Optional<ByteBuffer> json;

    public TypedKey(String text) {
        this.text = text;
        byte[] exact = text.getBytes(UTF_8);
        json = JsonKeys.spell(ByteBuffer.wrap(exact)).map(ByteBuffer::wrap);
        // Two digits alone are far more likely a number.
        Optional<byte[]> binary = TypedText.asHex(text)
                .filter(each -> each.length > 1 && !ReadableText.matches(new String(each, UTF_8)));
        spellings = Stream.of(Optional.of(exact), json.map(Utils::toArray),
                Optional.of(TypedText.unescape(text).getBytes(UTF_8)), binary)
                .flatMap(Optional::stream).map(ByteBuffer::wrap).distinct().toList();
    }

    public String text() {
        return text;
    }

    /** Returns the likeliest keys, beginning with the typed bytes. */
    public List<byte[]> spellings() {
        return spellings.stream().map(Utils::toArray).toList();
    }

    /** Whether it is an object, an array or a string of JSON, and so stands for more keys than can be listed. */
    public boolean hasMoreSpellings() {
        return json.filter(each -> "{[\"".indexOf(each.get(0)) >= 0).isPresent();
    }

    public boolean matches(ByteBuffer key) {
        return spellings.contains(key)
                || (hasMoreSpellings() && JsonKeys.spell(key).map(ByteBuffer::wrap).equals(json));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TypedKey key && text.equals(key.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}

package io.tidemark.common.admin.redrive;

import io.tidemark.common.text.TypedKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which dead letters are wanted.
 *
 * @param topics the topics that they came from; all if empty
 * @param reason a text in their reason, in any case; null for all
 * @param key the key of the record; null for all
 * @param isKeyExact whether the key stands only for its own bytes, as in the stored progress of release 1.2.0
 */
public record LetterFilter(Set<String> topics, @Nullable String reason, @Nullable TypedKey key,
        boolean isKeyExact) {
    public LetterFilter(Set<String> topics, @Nullable String reason, @Nullable String key) {
        this(topics, reason, key == null ? null : new TypedKey(key), false);
    }

    /** Whether a dead letter is wanted, as far as that is known without the record that it is about. */
    boolean matches(DeadLetter letter) {
        return (topics.isEmpty() || topics.contains(letter.origin().partition().topic()))
                && (reason == null || letter.reason().toLowerCase(Locale.ROOT)
                        .contains(reason.toLowerCase(Locale.ROOT)));
    }

    /** Whether a record with this key is wanted. */
    boolean matchesKey(byte @Nullable [] recordKey) {
        if (key == null || recordKey == null)
            return key == null;
        return isKeyExact ? Arrays.equals(key.text().getBytes(StandardCharsets.UTF_8), recordKey)
                : key.matches(ByteBuffer.wrap(recordKey));
    }
}

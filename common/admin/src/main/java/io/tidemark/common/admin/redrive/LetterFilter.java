package io.tidemark.common.admin.redrive;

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
 */
public record LetterFilter(Set<String> topics, @Nullable String reason, @Nullable String key) {
    /** Whether a dead letter is wanted, as far as that is known without the record that it is about. */
    boolean matches(DeadLetter letter) {
        return (topics.isEmpty() || topics.contains(letter.origin().partition().topic()))
                && (reason == null || letter.reason().toLowerCase(Locale.ROOT)
                        .contains(reason.toLowerCase(Locale.ROOT)));
    }

    /** Whether a record with this key is wanted. */
    boolean matchesKey(byte @Nullable [] recordKey) {
        return key == null || Arrays.equals(key.getBytes(StandardCharsets.UTF_8), recordKey);
    }
}

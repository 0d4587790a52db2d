package io.tidemark.broker.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * A log of words. A word that begins with "@" is kept with its offset. Words of an open transaction of producer 7 have the prefix {@code 7~}. A word that begins with a
 * question mark has an unknown type; "!" is damaged, and "" cannot be encoded.
 */
final class WordFormat implements LogFormat<PVector<String>, String> {
    @Override
    public PVector<String> empty() {
        return TreePVector.empty();
    }

    @Override
    public PVector<String> replay(PVector<String> before, String word) {
        return before.plus(word);
    }

    @Override
    public PVector<String> replay(PVector<String> before, String word, long offset) {
        return replay(before, word.startsWith("@") ? word + offset : word);
    }

    @Override
    public PVector<String> replayInTransaction(PVector<String> before, long producerId, String word) {
        return before.plus(producerId + "~" + word);
    }

    @Override
    public PVector<String> endTransaction(PVector<String> before, long producerId, boolean isCommit) {
        String mark = producerId + "~";
        return TreePVector.from(before.stream().filter(each -> isCommit || !each.startsWith(mark))
                .map(each -> each.startsWith(mark) ? each.substring(mark.length()) : each).toList());
    }

    @Override
    public ByteBuffer key(String word) {
        if (word.isEmpty())
            throw new IllegalArgumentException("there is no word");
        return ByteBuffer.wrap(word.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable ByteBuffer value(String word) {
        return word.startsWith("-") ? null : ByteBuffer.allocate(1);
    }

    @Override
    public @Nullable String read(ByteBuffer key, @Nullable ByteBuffer value) {
        String word = StandardCharsets.UTF_8.decode(key).toString();
        if (word.startsWith("!") || word.startsWith("-") != (value == null))
            throw new IllegalArgumentException(word);
        return word.startsWith("?") ? null : word;
    }
}

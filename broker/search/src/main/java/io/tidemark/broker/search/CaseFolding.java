package io.tidemark.broker.search;

import io.netty.util.ByteProcessor;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Gives texts that differ only in case one spelling, in any script and whatever the locale is. A letter may become
 * several, so that "Straße" equals "STRASSE". Accents still count.
 */
final class CaseFolding {
    private static final int ASCII_END = 0x80;
    /** No character beyond the first two planes has a case. */
    private static final int CASED_END = 0x20000;

    /** The letters beyond ASCII that change, by their UTF-8 as a number, so that a scan decodes nothing. */
    private static final IntObjectMap<byte[]> FOLDED = new IntObjectHashMap<>();

    static {
        IntStream.range(ASCII_END, CASED_END).filter(
                each -> Character.isLowerCase(each) || Character.isUpperCase(each)
                        || Character.isTitleCase(each))
                .mapToObj(Character::toString).filter(each -> !fold(each).equals(each)).forEach(each -> {
                    byte[] letter = each.getBytes(StandardCharsets.UTF_8);
                    FOLDED.put(pack(letter, 0, letter.length), fold(each).getBytes(StandardCharsets.UTF_8));
                });
    }

    private CaseFolding() {}

    /** Converts one character at a time, since {@link String#toUpperCase} copies its result for each that grows. */
    static String fold(String text) {
        StringBuilder folded = new StringBuilder(text.length());
        text.codePoints().forEach(each -> {
            if (each < ASCII_END)
                folded.append((char) Character.toUpperCase(each));
            else
                folded.append(Character.toString(Character.toLowerCase(each)).toUpperCase(Locale.ROOT));
        });
        return folded.toString();
    }

    /**
     * Passes folded UTF-8 to a processor, and malformed bytes as they are.
     *
     * @return whether the processor has stopped it
     */
    static boolean feed(byte[] array, int from, int to, ByteProcessor processor) throws Exception {
        for (int at = from; at < to;) {
            byte first = array[at];
            // The first byte of a longer character begins with a 1 for each of its bytes.
            int size = Integer.numberOfLeadingZeros(~(first << 24));
            byte[] folded = size >= 2 && size <= Integer.BYTES && size <= to - at
                    ? FOLDED.get(pack(array, at, size))
                    : null;
            if (folded == null) {
                if (!processor.process(first >= 'a' && first <= 'z' ? (byte) (first - 'a' + 'A') : first))
                    return true;
                at++;
                continue;
            }
            for (byte each : folded) {
                if (!processor.process(each))
                    return true;
            }
            at += size;
        }
        return false;
    }

    private static int pack(byte[] array, int from, int size) {
        int packed = 0;
        for (int at = from; at < from + size; at++)
            packed = (packed << Byte.SIZE) | Byte.toUnsignedInt(array[at]);
        return packed;
    }
}

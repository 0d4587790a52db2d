package io.tidemark.common.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/** The encodings that are detected from a text's first bytes; UTF-8 where nothing else is detected. */
public enum TextEncoding {
    UTF_8(StandardCharsets.UTF_8), //
    UTF_16LE(StandardCharsets.UTF_16LE), //
    UTF_16BE(StandardCharsets.UTF_16BE);

    /** Replaces bytes that are invalid in the encoding. */
    public static final char MALFORMED = '\uFFFD';

    private static final int MAX_MARK_BYTES = 3;

    private final Charset charset;

    TextEncoding(Charset charset) {
        this.charset = charset;
    }

    /** The byte-order mark in this encoding. */
    private byte[] mark() {
        return "\uFEFF".getBytes(charset);
    }

    /** Decodes a whole text, without its byte-order mark; invalid bytes become {@link #MALFORMED}. */
    public static String decode(ByteBuffer text) {
        return stripMark(charsetOf(text).decode(text.duplicate()).toString());
    }

    /** Returns a decoded text without its byte-order mark. */
    public static String stripMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Returns the character set in which {@link #decode} reads a text. */
    public static Charset charsetOf(ByteBuffer text) {
        byte[] head = new byte[Math.min(MAX_MARK_BYTES, text.remaining())];
        text.duplicate().get(head);
        return Arrays.stream(values()).filter(each -> startsWith(head, each.mark())).findFirst()
                .orElseGet(() -> withoutMark(head)).charset;
    }

    /** Detects UTF-16 by a zero byte in the first character, which is nearly always ASCII; UTF-8 has none there. */
    private static TextEncoding withoutMark(byte[] head) {
        if (head.length < 2 || (head[0] == 0) == (head[1] == 0))
            return UTF_8;
        return head[0] == 0 ? UTF_16BE : UTF_16LE;
    }

    /** Whether the bytes are valid UTF-8. */
    public static boolean isUtf8(byte[] text) {
        int at = 0;
        while (at < text.length && text[at] >= 0) at++;
        if (at == text.length)
            return true;
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text, at, text.length - at));
            return true;
        } catch (CharacterCodingException another) {
            return false;
        }
    }

    /**
     * Converts a text that begins with a byte-order mark to UTF-8 without the mark; returns any other text unchanged.
     * Blocks for only the first byte where that is not part of a mark, since the text may be typed interactively.
     */
    public static InputStream toUtf8(InputStream text) throws IOException {
        byte[] head = new byte[0];
        while (head.length < MAX_MARK_BYTES) {
            int next = text.read();
            if (next < 0)
                break;
            head = Arrays.copyOf(head, head.length + 1);
            head[head.length - 1] = (byte) next;
            TextEncoding marked = beginningWith(head);
            if (marked == null)
                break;
            if (marked.mark().length == head.length)
                return marked.reencoded(text);
        }
        return new SequenceInputStream(new ByteArrayInputStream(head), text);
    }

    private static @Nullable TextEncoding beginningWith(byte[] head) {
        for (TextEncoding encoding : values()) {
            if (startsWith(encoding.mark(), head))
                return encoding;
        }
        return null;
    }

    private static boolean startsWith(byte[] bytes, byte[] first) {
        return bytes.length >= first.length && Arrays.equals(bytes, 0, first.length, first, 0, first.length);
    }

    private InputStream reencoded(InputStream text) throws IOException {
        return this == UTF_8 ? text
                : ReaderInputStream.builder().setReader(new InputStreamReader(text, charset))
                        .setCharset(StandardCharsets.UTF_8).get();
    }
}

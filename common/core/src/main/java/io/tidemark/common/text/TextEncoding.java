package io.tidemark.common.text;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** Decodes text, which is in UTF-8 unless it begins with a byte-order mark of UTF-16. No encoding is guessed. */
public final class TextEncoding {

    /** Replaces bytes that are invalid in the encoding. */
    public static final char MALFORMED = '\uFFFD';
    /** The problem of a text with zero bytes. UTF-16 has one in each ASCII character, and so can be valid UTF-8 too. */
    public static final String ZERO_BYTES = "has zero bytes, as UTF-16 without a byte-order mark does; save it as UTF-8";

    private static final int MAX_MARK_BYTES = 3;

    private TextEncoding() {}

    private static BOMInputStream withoutMark(byte[] text) throws IOException {
        return BOMInputStream.builder().setByteArray(text)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE).get();
    }

    /** Returns the character set that a text's byte-order mark names; UTF-8 if it has none. */
    public static Charset charsetOf(byte[] text) {
        try (BOMInputStream in = withoutMark(text)) {
            return in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot fail to be read", e);
        }
    }

    /**
     * Decodes a whole text, without its byte-order mark; invalid bytes become {@link #MALFORMED}.
     *
     * @throws IOException if it has {@link #ZERO_BYTES}
     */
    public static String decode(byte[] bytes) throws IOException {
        String text = stripMark(new String(bytes, charsetOf(bytes)));
        if (text.indexOf(0) >= 0)
            throw new IOException("it " + ZERO_BYTES);
        return text;
    }

    /** Converts a stream that begins with a byte-order mark to UTF-8 without it. Any other may be binary, and is unchanged. */
    public static InputStream toUtf8(InputStream in) throws IOException {
        return toUtf8(head(in), in);
    }

    /** As {@link #toUtf8(InputStream)} for a stream that must be text: fails if it begins with {@link #ZERO_BYTES}. */
    public static InputStream textToUtf8(InputStream in) throws IOException {
        byte[] head = head(in);
        decode(head);
        return toUtf8(head, in);
    }

    /**
     * Reads the bytes that may be a mark. {@link BOMInputStream} gets only these, since it would wait for more input after
     * a short first line from a terminal or a pipe.
     */
    private static byte[] head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.write(next);
            if (next == '\n' || head.size() == MAX_MARK_BYTES)
                break;
        }
        return head.toByteArray();
    }

    private static InputStream toUtf8(byte[] head, InputStream rest) throws IOException {
        Charset charset = charsetOf(head);
        InputStream text = new SequenceInputStream(withoutMark(head), rest);
        if (charset.equals(StandardCharsets.UTF_8))
            return text;
        return new FilterInputStream(ReaderInputStream.builder()
                .setReader(new InputStreamReader(text, charset)).setCharset(StandardCharsets.UTF_8).get()) {
            // The converter would wait until it has filled the array.
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return in.read(into, from, Math.min(length, Math.max(1, in.available())));
            }
        };
    }

    /** Returns a decoded text without its byte-order mark. */
    public static String stripMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Whether the bytes are valid UTF-8. Allocates nothing for ASCII. */
    public static boolean isUtf8(byte[] text) {
        // A loop without a branch is vectorized.
        int allBits = 0;
        for (byte each : text) allBits |= each;
        if (allBits >= 0)
            return true;
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text));
            return true;
        } catch (CharacterCodingException another) {
            return false;
        }
    }
}

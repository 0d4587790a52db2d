package io.tidemark.deploy.output;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.replication.inspect.Finding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Formats values from inspected files as text that is safe for a terminal and independent of the locale. */
public final class InspectedText {
    /** The most characters that one line shows. */
    static final int MAX_LINE_CHARS = 10_000;

    private static final String[] CODECS = {"none", "gzip", "snappy", "lz4", "zstd"};

    private InspectedText() {}

    /** The name of a compression codec. */
    public static String codec(int codec) {
        return codec < CODECS.length ? CODECS[codec] : "codec " + codec;
    }

    /** Formats a timestamp in ISO 8601 and as milliseconds. */
    public static String time(long timestampMs) {
        return timestampMs == -1 ? "no time" : iso(timestampMs) + " (" + timestampMs + " ms)";
    }

    /** Formats a timestamp in ISO 8601, in UTC. */
    public static String iso(long timestampMs) {
        return Instant.ofEpochMilli(timestampMs).toString();
    }

    /** Decodes bytes as UTF-8; null if they are not valid. */
    static @Nullable String text(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException notText) {
            return null;
        }
    }

    /** Formats bytes between quotes: as text if they are UTF-8, with control characters and other bytes escaped. */
    public static String quoted(@Nullable ByteBuffer bytes) {
        if (bytes == null)
            return "null";
        StringBuilder quoted = new StringBuilder(bytes.remaining() + 2).append('"');
        String text = text(bytes);
        if (text == null) {
            for (int i = bytes.position(); i < bytes.limit(); i++) appendByte(quoted, bytes.get(i) & 0xff);
        } else {
            text.codePoints().forEach(each -> append(quoted, each));
        }
        return quoted.append('"').toString();
    }

    /** Escapes control characters in text from a file, so that it stays on one line. */
    public static String safe(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(each -> {
            if (ConsoleText.isUnsafe(each))
                append(safe, each);
            else
                safe.appendCodePoint(each);
        });
        return safe.toString();
    }

    /** As {@link #safe}, and truncated if it is very long. */
    public static String safeLine(String text) {
        if (text.length() <= MAX_LINE_CHARS)
            return safe(text);
        return safe(text.substring(0, MAX_LINE_CHARS)) + "... ("
                + ConsoleText.number(text.length() - MAX_LINE_CHARS)
                + " more characters)";
    }

    private static void append(StringBuilder quoted, int codePoint) {
        switch (codePoint) {
            case '"' -> quoted.append("\\\"");
            case '\\' -> quoted.append("\\\\");
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            default -> {
                if (ConsoleText.isUnsafe(codePoint))
                    quoted.append(String.format("\\u%04x", codePoint));
                else
                    quoted.appendCodePoint(codePoint);
            }
        }
    }

    private static void appendByte(StringBuilder quoted, int unsigned) {
        if (unsigned < ' ' || unsigned > '~')
            quoted.append(String.format("\\x%02x", unsigned));
        else
            append(quoted, unsigned);
    }

    /** Formats a finding, with the file's path relative to {@code root}. */
    public static String finding(Finding finding, Path root) {
        Path file = finding.file().startsWith(root) && !finding.file().equals(root)
                ? root.relativize(finding.file())
                : finding.file();
        StringBuilder words = new StringBuilder(safe(file.toString()));
        if (finding.position() >= 0)
            words.append(", position ").append(finding.position());
        if (finding.offset() >= 0)
            words.append(", offset ").append(finding.offset());
        return words.append(": ").append(safe(finding.description())).toString();
    }

    /** Formats a timestamp in ISO 8601; null if there is none. */
    public static @Nullable String isoIfPresent(@Nullable Long timestampMs) {
        return timestampMs == null || timestampMs == -1 ? null : iso(timestampMs);
    }
}

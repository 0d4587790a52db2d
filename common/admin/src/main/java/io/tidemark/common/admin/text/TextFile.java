package io.tidemark.common.admin.text;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.text.TextEncoding;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Reads the files that users give to commands. Text is in UTF-8, or in UTF-16 with a byte-order mark.
 * A file may be a pipe, and {@code -} is stdin.
 */
public final class TextFile {
    public static final Path STDIN = Path.of("-");

    /** The advice for a text in neither encoding. */
    public static final String CONVERT = "'iconv -f WINDOWS-1252 -t UTF-8' changes a text of Windows";

    private TextFile() {}

    /** Returns a whole text; fails if it has bytes that its encoding does not allow. */
    public static String read(Path file, int maxBytes) throws CommandException {
        return read(file, maxBytes, UnaryOperator.identity());
    }

    /** Returns a whole text, whose comments may be in any encoding. */
    public static String read(Path file, int maxBytes, UnaryOperator<String> withoutComments)
            throws CommandException {
        byte[] bytes = bytes(file, maxBytes);
        try {
            String text = TextEncoding.decode(bytes);
            requireDecoded(file, bytes, withoutComments.apply(text));
            return text;
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Fails if a part of a file's text has lost characters in decoding. Other parts, such as comments, may have. */
    public static void requireDecoded(Path file, byte[] bytes, String part) throws CommandException {
        if (part.indexOf(TextEncoding.MALFORMED) >= 0 && !TextEncoding.isUtf8(bytes))
            throw new CommandException(name(file) + " is not in UTF-8; " + CONVERT);
    }

    /** Returns a whole file as it is. */
    public static byte[] bytes(Path file, int maxBytes) throws CommandException {
        try (InputStream in = openBytes(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes)
                throw new CommandException(
                        name(file) + " is too large: it may have " + ConsoleText.count(maxBytes, "byte"));
            return bytes;
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Opens a text of any length, and returns it in UTF-8 without a byte-order mark. */
    public static InputStream open(Path file) throws IOException {
        InputStream in = openBytes(file);
        try {
            return TextEncoding.textToUtf8(in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Opens a file as it is. Closing the stream leaves stdin open. */
    public static InputStream openBytes(Path file) throws IOException {
        if (file.equals(STDIN)) {
            return new FilterInputStream(System.in) {
                @Override
                public void close() {}
            };
        }
        requireReadable(file);
        // The stream of Files.newInputStream fails on a pipe when it is asked how much is available.
        return new FileInputStream(file.toFile());
    }

    /** Checks a file without opening it, which would disturb a pipe. */
    public static void requireReadable(Path file) throws IOException {
        if (file.equals(STDIN))
            return;
        if (Files.notExists(file))
            throw new IOException("there is no such file");
        if (Files.isDirectory(file))
            throw new IOException("it is a directory");
        if (!Files.isReadable(file))
            throw new IOException("permission denied");
    }

    /** Returns the error for a file that cannot be opened or read. */
    public static CommandException failure(Path file, IOException cause) {
        return new CommandException("Failed to read " + name(file) + ": " + IoReason.of(cause), cause);
    }

    private static String name(Path file) {
        return file.equals(STDIN) ? "stdin" : "'" + ConsoleText.sanitize(file.toString()) + "'";
    }
}

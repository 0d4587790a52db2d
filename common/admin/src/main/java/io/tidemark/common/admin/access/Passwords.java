package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.TextEncoding;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads passwords as operators give them: the first line of a text. Errors never repeat one. */
public final class Passwords {
    /** The longest line that is read as a password. */
    private static final int MAX_CHARS = 1_024;

    private Passwords() {}

    /** Returns the password in a file; {@code -} is stdin. */
    public static String read(Path file) throws CommandException {
        try (Reader reader = new InputStreamReader(TextFile.open(file), StandardCharsets.UTF_8)) {
            return firstLine(reader);
        } catch (IOException e) {
            throw TextFile.failure(file, e);
        }
    }

    /** Returns the first line, which must be a password. */
    public static String firstLine(Reader reader) throws IOException, CommandException {
        char[] start = new char[MAX_CHARS + 2];
        int length = 0;
        BufferedReader buffered = new BufferedReader(reader, start.length);
        for (int next = buffered.read(); next >= 0 && next != '\n'
                && length < start.length; next = buffered.read())
            start[length++] = (char) next;
        if (length > 0 && start[length - 1] == '\r')
            length--;
        if (length == 0 || length > MAX_CHARS)
            throw new CommandException(length == 0 ? "The password is empty"
                    : "The password is longer than " + MAX_CHARS + " characters");
        String password = new String(start, 0, length);
        if (password.indexOf(0) >= 0)
            throw new CommandException("The password " + TextEncoding.ZERO_BYTES);
        if (password.indexOf(TextEncoding.MALFORMED) >= 0)
            throw new CommandException("The password is not in UTF-8; " + TextFile.CONVERT);
        return password;
    }
}

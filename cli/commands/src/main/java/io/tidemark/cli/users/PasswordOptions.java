package io.tidemark.cli.users;

import io.tidemark.cli.Terminal;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.TextEncoding;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/**
 * Gets a password that other users of the machine and the shell's history do not see: from a prompt, a file, standard
 * input, or a generator.
 */
final class PasswordOptions {
    /** The longest line that is read as a password. */
    private static final int MAX_CHARS = 1_024;

    @ArgGroup
    private @Nullable Source source;

    /** Where the password comes from, if not from standard input. */
    private static final class Source {
        @Option(names = "--password-file", paramLabel = "FILE", description = "Read the password from the first line of a file; - is standard input, which is also the default where it is no terminal.")
        private @Nullable Path file;

        @Option(names = "--generate", description = "Choose a random password, and show it once.")
        private boolean generate;
    }

    /** Returns the password. */
    String get() throws CommandException {
        if (isGenerated())
            return RandomPassword.next();
        Path file = source == null ? null : source.file;
        if (file == null && Terminal.isIn())
            return prompt(System.console());
        Path input = file == null ? TextFile.STDIN : file;
        try (Reader reader = new InputStreamReader(TextFile.open(input), StandardCharsets.UTF_8)) {
            return firstLine(reader);
        } catch (IOException e) {
            throw TextFile.failure(input, e);
        }
    }

    /** Sets a user's password. Shows a generated one, unless the cluster has refused it. */
    void set(UserCredentials credentials, String user, Collection<ScramMechanism> mechanisms, PrintWriter out)
            throws CommandException {
        String password = get();
        try {
            credentials.set(user, mechanisms, password);
        } catch (CommandException e) {
            if (!UserCredentials.isRefusal(e))
                show(password, out);
            throw e;
        }
        show(password, out);
    }

    private boolean isGenerated() {
        return source != null && source.generate;
    }

    /** Shows a password if it was generated. */
    void show(String password, PrintWriter out) {
        if (isGenerated())
            out.println("Password: " + password);
    }

    /** Returns the first line, which must be a password. */
    static String firstLine(Reader reader) throws IOException, CommandException {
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

    private static String prompt(@Nullable Console console) throws CommandException {
        if (console == null)
            throw new CommandException(
                    "There is no terminal to ask for the password; --password-file reads it");
        char[] first = console.readPassword("Password: ");
        char[] second = console.readPassword("Again: ");
        if (first == null || second == null || first.length == 0)
            throw new CommandException("No password was given; --generate chooses one");
        if (!Arrays.equals(first, second))
            throw new CommandException("The two passwords differ; nothing is changed");
        return new String(first);
    }
}

package io.tidemark.cli.users;

import io.tidemark.cli.Terminal;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.Passwords;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.text.TextFile;
import java.io.Console;
import java.io.PrintWriter;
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
        return Passwords.read(file == null ? TextFile.STDIN : file);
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

package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.Passwords;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredUser;
import io.tidemark.common.admin.reconcile.Reconciler.PlanRules;
import io.tidemark.common.admin.text.TextFolder;
import io.tidemark.common.system.IoReason;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the password of a declared user. Errors do not name its file or variable, since somebody may have written the
 * password itself there.
 */
record PasswordSource(PlanRules rules) {
    /** Returns nothing if neither the user's entry nor the folder of passwords has one. */
    Optional<String> read(DeclaredUser user) throws CommandException {
        if (user.passwordVariable().isPresent())
            return Optional.of(ofVariable(user.passwordVariable().get()));
        Optional<Path> file = user.passwordFile()
                .or(() -> rules.passwordFolder().flatMap(folder -> TextFolder.entry(folder, user.name())));
        try {
            return file.isEmpty() ? Optional.empty() : Optional.of(Passwords.read(file.get()));
        } catch (CommandException e) {
            throw e.getCause() instanceof IOException cause ? unreadable(file.get(), cause) : e;
        }
    }

    private static CommandException unreadable(Path file, IOException cause) {
        return new CommandException("the file of its password cannot be read: "
                + IoReason.of(cause).replace(file.toString(), "that file"));
    }

    private String ofVariable(String name) throws CommandException {
        String value = rules.environment().get(name);
        if (value == null)
            throw new CommandException("the variable of its 'passwordEnv' is not set");
        try {
            return Passwords.firstLine(new StringReader(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

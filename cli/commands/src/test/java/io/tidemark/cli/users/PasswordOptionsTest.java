package io.tidemark.cli.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.Passwords;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class PasswordOptionsTest {
    @Command
    private static final class Holder {
        @Mixin
        private PasswordOptions passwordOptions;
    }

    private static String get(StringWriter out, String... arguments) throws CommandException {
        Holder holder = new Holder();
        new CommandLine(holder).parseArgs(arguments);
        String password = holder.passwordOptions.get();
        holder.passwordOptions.show(password, new PrintWriter(out, true));
        return password;
    }

    @Test
    void theFirstLineOfAFileIsThePassword(@TempDir Path directory) throws Exception {
        StringWriter out = new StringWriter();
        Path file = Files.writeString(directory.resolve("password"), " pass word \r\nanother line\n");
        assertThat(get(out, "--password-file", file.toString())).isEqualTo(" pass word ");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aByteOrderMarkIsNoPartOfThePassword(@TempDir Path directory) throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path file = Files.writeString(directory.resolve("password"), "\uFEFFsecret\r\n", charset);
            assertThat(get(new StringWriter(), "--password-file", file.toString())).isEqualTo("secret");
        }
    }

    @Test
    void aGeneratedPasswordIsShownAndNeverTheSame() throws Exception {
        StringWriter out = new StringWriter();
        String password = get(out, "--generate");
        assertThat(out.toString()).isEqualTo("Password: " + password + System.lineSeparator());
        assertThat(password).hasSizeGreaterThan(20).isNotEqualTo(get(out, "--generate"));
    }

    @Test
    void anEmptyOrEndlessPasswordIsRefused() {
        assertThatThrownBy(() -> Passwords.firstLine(new StringReader("\nsecret")))
                .isInstanceOf(CommandException.class).hasMessage("The password is empty");
        assertThatThrownBy(() -> Passwords.firstLine(new StringReader("x".repeat(100_000))))
                .isInstanceOf(CommandException.class).hasMessageContaining("longer than 1024");
    }
}

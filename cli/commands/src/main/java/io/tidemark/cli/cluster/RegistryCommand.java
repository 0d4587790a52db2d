package io.tidemark.cli.cluster;

import io.tidemark.cli.OptionHints;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** A command that uses the schema registry. */
public abstract class RegistryCommand extends ConnectingCommand implements OptionHints {

    @Mixin
    RegistryOption registryOption;

    @Override
    public final Integer call() throws CommandException {
        try (RegistryClient registry = registryOption.open(options)) {
            return run(registry);
        }
    }

    /** Returns the exit code. */
    protected abstract int run(RegistryClient registry) throws CommandException;

    /** Prints a line that contains text of users or of the registry. */
    protected final void println(String line) {
        out().println(ConsoleText.sanitize(line));
    }

    /** Hints for options of rpk and Confluent's CLI. */
    @Override
    public Map<String, String> optionHints() {
        return Map.of("--subject", "the subject is the first argument", "--schema",
                "the file follows the subject",
                "--references", "use --reference NAME=SUBJECT[:VERSION] for each",
                "--schema-registry-endpoint",
                "use --registry", "--url", "use --registry", "--level",
                "use 'schemas config --compatibility'");
    }
}

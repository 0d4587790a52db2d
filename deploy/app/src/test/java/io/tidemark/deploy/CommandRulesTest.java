package io.tidemark.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the rules that all commands of the program follow, on their annotations. */
class CommandRulesTest {
    /** The last words of commands that change a cluster. */
    private static final Set<String> CHANGES = Set.of("create", "alter", "delete", "delete-offsets",
            "undelete", "reset",
            "set", "unset",
            "add", "append", "remove", "replace", "drain", "uncordon", "unregister", "elect", "run", "cancel",
            "upgrade",
            "downgrade", "init", "renew", "set-password", "register", "import", "config", "pause", "abort",
            "move", "disconnect");

    /** Commands that change something and have no {@code --dry-run}, each with the reason. */
    private static final Map<String, String> WITHOUT_DRY_RUN = Map.of( //
            "tidemark backup create", "it changes neither records nor settings", //
            "tidemark log append", "writes to a directory that no node uses", //
            "tidemark topics delete", "it deletes nothing without --yes, and says what would be lost");

    /** Commands that show something and have no {@code --json}, each with the reason. */
    private static final Map<String, String> WITHOUT_JSON = Map.of( //
            "tidemark quickstart", "a demonstration for people", //
            "tidemark groups export", "its output is always JSON", //
            "tidemark schemas export", "its output is always JSON", //
            "tidemark export", "its output is always YAML", //
            "tidemark completion", "prints a script", //
            "tidemark names", "prints words for that script", //
            "tidemark verify client", "runs until it is stopped, and writes a history", //
            "tidemark verify final-read", "writes a history", //
            "tidemark training-run", "runs other commands");

    @Command(name = "tidemark")
    private static final class Program {}

    private static List<CommandSpec> commands() {
        CommandLine program = new CommandLine(new Program());
        Commands.addAll(program);
        List<CommandSpec> all = new ArrayList<>();
        collect(program, all);
        assertThat(all).hasSizeGreaterThan(15);
        return all;
    }

    private static void collect(CommandLine parent, List<CommandSpec> all) {
        for (CommandLine each : parent.getSubcommands().values().stream().distinct().toList()) {
            all.add(each.getCommandSpec());
            collect(each, all);
        }
    }

    private static Stream<CommandSpec> leaves() {
        return commands().stream().filter(each -> each.subcommands().isEmpty());
    }

    @Test
    void eachCommandHasADescriptionAndAnExampleOfItself() {
        assertThat(commands().stream().filter(each -> each.usageMessage().description().length == 0
                || !String.join("\n", each.usageMessage().footer()).contains("  " + each.qualifiedName()))
                .map(CommandSpec::qualifiedName)).isEmpty();
    }

    @Test
    void eachOptionHasADescription() {
        assertThat(commands().stream().flatMap(each -> each.options().stream())
                .filter(each -> !each.hidden() && each.description().length == 0)).isEmpty();
    }

    @Test
    void eachCommandShowsItsHelp() {
        for (CommandSpec each : commands()) {
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            PrintWriter writer = new PrintWriter(out);
            String[] words = (each.qualifiedName() + " --help").split(" ");
            int exitCode = Tidemark.run(Stream.of(words).skip(1).toArray(String[]::new), Map.of(), writer,
                    new PrintWriter(err));
            writer.flush();
            assertThat(exitCode).as(each.qualifiedName()).isZero();
            assertThat(out.toString()).startsWith("Usage: " + each.qualifiedName());
            assertThat(err.toString()).isEmpty();
        }
    }

    @Test
    void whatShowsSomethingHasJson() {
        assertThat(leaves().filter(each -> !isChange(each) && !WITHOUT_JSON.containsKey(each.qualifiedName())
                && each.findOption("--json") == null).map(CommandSpec::qualifiedName)).isEmpty();
    }

    @Test
    void whatChangesSomethingHasADryRun() {
        assertThat(
                leaves().filter(each -> isChange(each) && !WITHOUT_DRY_RUN.containsKey(each.qualifiedName())
                        && each.findOption("--dry-run") == null).map(CommandSpec::qualifiedName))
                .isEmpty();
    }

    private static boolean isChange(CommandSpec command) {
        return CHANGES.contains(command.name()) || command.findOption("--yes") != null;
    }
}

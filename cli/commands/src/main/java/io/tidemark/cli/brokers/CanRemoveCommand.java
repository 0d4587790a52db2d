package io.tidemark.cli.brokers;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.read.SafetyReader;
import io.tidemark.common.admin.text.Wording;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Checks whether nodes can be removed permanently. */
@Command(name = "can-remove", description = "Exits with 0 if each node is drained or unknown to the cluster, is no voter, "
        + "and has no last copy of a deleted topic; otherwise with 1, and the reasons.", footer = {"",
            "Example:",
            "  tidemark brokers can-remove 4 5"})
final class CanRemoveCommand extends SafetyCommand {
    @Parameters(paramLabel = "N", arity = "1..*", description = "The node.id of each node.")
    @SuppressWarnings("FieldCanBeFinal") // picocli sets it.
    private Set<Integer> ids = new TreeSet<>();

    @Override
    String operation() {
        return "remove " + Wording.named("node", ids);
    }

    @Override
    List<String> reasonsAgainst(SafetyReader reader) throws CommandException {
        return reader.againstRemoving(ids);
    }
}

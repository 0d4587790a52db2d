package io.tidemark.deploy.node;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The tool {@code kafka-server-stop.sh}. Unlike Kafka's it waits for the processes to end, so that the next command can
 * start the nodes again.
 */
@Command(name = "kafka-server-stop.sh", description = "Stops the nodes of this installation that the current user runs on this machine, with "
        + "SIGTERM, and waits until they exit.", footer = {"", "Example:",
            "  kafka-server-stop.sh --node-id 1"})
public final class KafkaServerStop extends ConsoleCommand {
    /** A node that leads partitions hands them over first, which takes at most ten seconds. */
    private static final int PATIENCE_S = 30;

    @ArgGroup
    private @Nullable Selection selection;

    /** Which of the nodes to stop. */
    private static final class Selection {
        @Option(names = "--node-id", paramLabel = "N", description = "Only the node with this id.")
        private @Nullable Integer nodeId;

        @Option(names = "--process-role", paramLabel = "ROLE", description = "Only the nodes whose process.roles are exactly these, such as broker.")
        private @Nullable String role;

        boolean matches(RunningNode node) throws CommandException {
            return nodeId != null ? node.config().nodeId() == nodeId : role != null && node.hasRoles(role);
        }
    }

    @Override
    public Integer call() throws CommandException, InterruptedException {
        Path home = NodeProcess.installation()
                .orElseThrow(() -> new CommandException("The nodes are found by their installation; run"
                        + " bin/kafka-server-stop.sh of it"));
        List<RunningNode> nodes = new ArrayList<>();
        for (RunningNode node : RunningNode.of(home)) {
            if (selection == null || isSelected(selection, node))
                nodes.add(node);
        }
        if (nodes.isEmpty())
            throw new CommandException("No such node of " + home + " is running");
        nodes.forEach(node -> node.process().destroy());
        awaitEnd(nodes);
        nodes.forEach(node -> out()
                .println("Stopped the node of " + node.file() + " (process " + node.process().pid() + ")"));
        return 0;
    }

    /** Skips a node whose file cannot be read any more, so that the others can be stopped. */
    private boolean isSelected(Selection wanted, RunningNode node) {
        try {
            return wanted.matches(node);
        } catch (CommandException e) {
            err().println(e.getMessage());
            return false;
        }
    }

    private static void awaitEnd(List<RunningNode> nodes) throws CommandException, InterruptedException {
        CompletableFuture<?>[] ends = nodes.stream().map(node -> node.process().onExit())
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(ends).get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new CommandException("A node is still stopping after " + PATIENCE_S
                    + " s; its log says what it waits for", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the end of a process cannot fail", e);
        }
    }
}

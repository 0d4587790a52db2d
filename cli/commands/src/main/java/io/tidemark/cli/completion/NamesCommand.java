package io.tidemark.cli.completion;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Prints names of the cluster for the scripts of {@link CompletedShell}. Leaves out those that a shell would not read as
 * one plain word, since the script inserts names as they are.
 */
@Command(name = "names", hidden = true, description = "Prints the names of topics, groups or brokers that a shell can complete.", footer = {
    "", "Example:", "  tidemark names topics"})
public final class NamesCommand extends ConnectingCommand {
    /** The kinds of names. */
    enum Kind {
        TOPICS, GROUPS, BROKERS
    }

    private static final int MAX_NAMES = 10_000;
    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9._/@%+][A-Za-z0-9._/@%+-]*");

    @Parameters(paramLabel = "KIND", description = "topics, groups or brokers.")
    private Kind kind;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connect()) {
            plainWords(names(clusterClient)).forEach(out()::println);
        }
        return 0;
    }

    private Stream<String> names(ClusterClient clusterClient) throws CommandException {
        return switch (kind) {
            case TOPICS -> clusterClient.await(clusterClient.admin().listTopics().names()).stream();
            case GROUPS -> clusterClient.await(clusterClient.admin().listGroups().all()).stream()
                    .map(GroupListing::groupId);
            case BROKERS -> clusterClient.brokers().stream().map(Node::idString);
        };
    }

    static List<String> plainWords(Stream<String> names) {
        return names.filter(PLAIN_WORD.asMatchPredicate()).sorted().limit(MAX_NAMES).toList();
    }
}

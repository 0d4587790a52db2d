package io.tidemark.cli.completion;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.registry.RegistryClient;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Prints names of the cluster for the scripts of {@link CompletedShell}. Leaves out those that a shell would not read as
 * one plain word, since the script inserts names as they are.
 */
@Command(name = "names", hidden = true, description = "Prints the names of topics, groups, brokers or subjects that a shell can complete.", footer = {
    "", "Example:", "  tidemark names topics"})
public final class NamesCommand extends ConnectingCommand {
    /** The kinds of names. */
    enum Kind {
        TOPICS, GROUPS, BROKERS, SUBJECTS
    }

    private static final int MAX_NAMES = 10_000;
    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9._/@%+][A-Za-z0-9._/@%+-]*");

    @Parameters(paramLabel = "KIND", description = "topics, groups, brokers or subjects.")
    private Kind kind;

    @Mixin
    RegistryOption registry;

    @Override
    public Integer call() throws CommandException {
        plainWords(names()).forEach(out()::println);
        return 0;
    }

    private Stream<String> names() throws CommandException {
        return switch (kind) {
            case TOPICS ->
                options.query(client -> client.await(client.admin().listTopics().names())).stream();
            case GROUPS -> options.query(client -> client.await(client.admin().listGroups().all())).stream()
                    .map(GroupListing::groupId);
            case BROKERS -> options.query(ClusterClient::brokers).stream().map(Node::idString);
            case SUBJECTS -> subjects().stream();
        };
    }

    private List<String> subjects() throws CommandException {
        try (RegistryClient client = registry.open(options)) {
            return client.subjects();
        }
    }

    static List<String> plainWords(Stream<String> names) {
        return names.filter(PLAIN_WORD.asMatchPredicate()).sorted().limit(MAX_NAMES).toList();
    }
}

package io.tidemark.cli.mirror;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.text.ClientPattern;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Turns the former source of a mirror into its copy. */
@Command(name = "reverse", description = "Run against a mirror's former source: makes the topics that were promoted at --from read-only "
        + "here, and copies them from the common offset on. It deletes no record.", footer = {"", "Example:",
            "  tidemark mirror reverse standby -b east-1:9092 --from west-1:9092 --yes"})
final class ReverseMirrorCommand extends MirrorChangeCommand {
    @Mixin
    private SourceOptions source;

    @Mixin
    private DefinitionOptions options;

    @Option(names = "--yes", description = "Confirm that clients can no longer write to these topics here.")
    private boolean isSure;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        MirrorView forward;
        MirrorChanged definition;
        try (ClusterClient other = source.connect()) {
            forward = MirrorClient.of(other).describe(name, "").requireAllVisible();
            definition = source.applyTo(options.applyTo(opposite(forward, clusterId(other))));
        }
        if (!forward.definition().getSourceClusterId().equals(clusterId(cluster())))
            throw new CommandException(
                    "Mirror '%s' at --from has copied cluster %s, but this is %s; name its former source with --bootstrap-server"
                            .formatted(name, forward.definition().getSourceClusterId(),
                                    clusterId(cluster())));
        Map<String, MirroredTopicChanged> reversed = originals(selected(forward, definition));
        mirrors.check(definition).requireSourceOf(definition);
        out().println("Read-only here after the reversal: " + String.join(", ", reversed.keySet()));
        if (!dryRun && !isSure)
            throw new CommandException(
                    "Nothing was changed: clients could no longer write to these topics here; add --yes to confirm");
        if (!dryRun)
            mirrors.create(definition, List.copyOf(reversed.values()));
        conclude("reversed; partitions with records that only this cluster has halt as diverged");
        return 0;
    }

    private static String clusterId(ClusterClient cluster) throws CommandException {
        return cluster.await(cluster.admin().describeCluster().clusterId());
    }

    /** While the forward mirror still copies, the reverse one takes only the promoted topics, so that nothing circles. */
    private static MirrorChanged opposite(MirrorView forward, String clusterId) {
        MirrorChanged.Builder definition = forward.definition().toBuilder().setSourceClusterId(clusterId)
                .clearEnded().clearPaused().clearReplicationFactor();
        if (!forward.definition().getEnded())
            definition.setCopiesAccess(false).setTopics(forward.promotedTopics().stream()
                    .map(each -> each.getName().replace(".", "\\.")).collect(Collectors.joining("|")));
        return definition.build();
    }

    private static List<MirroredTopicDescription> selected(MirrorView forward, MirrorChanged definition) {
        ClientPattern included = ClientPattern.compile(definition.getTopics());
        ClientPattern excluded = ClientPattern.compile(definition.getExcludedTopics());
        return forward.promotedTopics().stream()
                .filter(each -> included.matches(each.getName()) && !excluded.matches(each.getName()))
                .toList();
    }

    /** Finds the topics here from which the promoted ones were copied. */
    private Map<String, MirroredTopicChanged> originals(List<MirroredTopicDescription> promoted)
            throws CommandException {
        Map<String, TopicDescription> here = cluster()
                .existingTopics(promoted.stream().map(MirroredTopicDescription::getName).toList(), null);
        Map<String, MirroredTopicChanged> originals = new TreeMap<>();
        for (MirroredTopicDescription copy : promoted) {
            TopicDescription own = here.get(copy.getName());
            MirroredTopicChanged state = copy.getState();
            if (own != null && UuidValues.of(own.topicId()).equals(state.getSourceTopicId()))
                originals.put(own.name(),
                        MirroredTopicChanged.newBuilder().setMirror(name).setTopicId(state.getSourceTopicId())
                                .setSourceTopicId(state.getTopicId()).setEra(state.getEra() + 1).build());
            else if (own != null)
                note("'" + own.name()
                        + "' was recreated here, and stays as it is; delete it to have it copied");
        }
        if (originals.isEmpty())
            throw new CommandException("Mirror '" + name
                    + "' at --from has no promoted copy of a topic here; promote it or fail over first");
        return originals;
    }
}

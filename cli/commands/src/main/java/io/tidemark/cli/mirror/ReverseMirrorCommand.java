package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.text.ClientPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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
        MirrorChanged wanted;
        try (ClusterClient other = source.connect()) {
            forward = MirrorClient.of(other).describe(name, "").requireAllVisible();
            wanted = options.applyTo(opposite(forward, other.clusterId()));
        }
        requireFormerSource(forward);
        Optional<MirrorView> own = mirrors.list("").stream().filter(each -> each.name().equals(name)
                && each.definition().getSourceClusterId().equals(wanted.getSourceClusterId())).findFirst();
        Map<String, MirroredTopicChanged> reversed = originals(selected(forward, wanted, own));
        Optional<MirrorChanged> running = own.map(MirrorView::definition).filter(each -> !each.getEnded());
        MirrorChanged definition = source.applyTo(running
                .map(each -> extended(options.applyTo(each).toBuilder().setTopics(each.getTopics()).build(),
                        wanted,
                        reversed.keySet(), forward.definition().getEnded(), options.fields()))
                .orElse(wanted));
        mirrors.check(definition).requireSourceOf(definition);
        out().println("Read-only here after the reversal: " + String.join(", ", reversed.keySet()));
        if (!dryRun && !isSure)
            throw new CommandException(
                    "Nothing was changed: clients could no longer write to these topics here; add --yes to confirm");
        if (!dryRun)
            mirrors.reverse(definition, List.copyOf(reversed.values()), running.isPresent());
        conclude("reversed; partitions with records that only this cluster has halt as diverged");
        return 0;
    }

    private void requireFormerSource(MirrorView forward) throws CommandException {
        if (!forward.definition().getSourceClusterId().equals(cluster().clusterId()))
            throw new CommandException(
                    "Mirror '%s' at --from has copied cluster %s, but this is %s; name its former source with --bootstrap-server"
                            .formatted(name, forward.definition().getSourceClusterId(),
                                    cluster().clusterId()));
    }

    /**
     * While the forward mirror still copies, the reverse one takes only the promoted topics, so that nothing circles.
     * The groups that it excludes have moved, so their offsets are needed on the way back.
     */
    private static MirrorChanged opposite(MirrorView forward, String clusterId) {
        MirrorChanged.Builder definition = forward.definition().toBuilder().setSourceClusterId(clusterId)
                .clearEnded().clearPaused().clearReplicationFactor().clearExcludedGroups();
        if (!forward.definition().getEnded())
            definition.setCopiesAccess(false).setTopics(NamePattern
                    .of(forward.promotedTopics().stream().map(MirroredTopicDescription::getName).toList()));
        return definition.build();
    }

    /**
     * Returns a running mirror's definition, so that it also copies later topics. Once the forward mirror has ended, it
     * takes over what that has copied.
     *
     * @param given the fields that options have set
     */
    static MirrorChanged extended(MirrorChanged running, MirrorChanged wanted, Set<String> reversed,
            boolean hasForwardEnded,
            Set<Integer> given) {
        ClientPattern included = ClientPattern.compile(running.getTopics());
        String added = hasForwardEnded ? wanted.getTopics()
                : NamePattern.of(reversed.stream().filter(each -> !included.matches(each)).sorted().toList());
        String prefix = (hasForwardEnded ? "(?:" + added + ")" : added) + "|";
        MirrorChanged.Builder definition = running.toBuilder();
        if (!added.isEmpty() && !added.equals(running.getTopics()) && !running.getTopics().startsWith(prefix))
            definition.setTopics(prefix + running.getTopics());
        if (!given.contains(MirrorChanged.COPIES_ACCESS_FIELD_NUMBER))
            definition.setCopiesAccess(running.getCopiesAccess() || wanted.getCopiesAccess());
        return definition.build();
    }

    /** Leaves out the topics that have moved back since: the later era shows that clients write to them here. */
    static List<MirroredTopicDescription> selected(MirrorView forward, MirrorChanged definition,
            Optional<MirrorView> own) {
        Map<UuidValue, Integer> promotedEras = own.stream().flatMap(each -> each.promotedTopics().stream())
                .collect(Collectors.toMap(each -> each.getState().getTopicId(),
                        each -> each.getState().getEra()));
        Predicate<String> isSelected = NamePattern.topicsOf(definition);
        return forward.promotedTopics().stream().filter(each -> isSelected.test(each.getName())
                && promotedEras.getOrDefault(each.getState().getSourceTopicId(), 0) <= each.getState()
                        .getEra())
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

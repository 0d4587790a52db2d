package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.declared.DeclaredState.ClusterIds;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredGroup;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredQuota;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSubject;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredUser;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredVersion;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.reconcile.OwnSettings.Unreadable;
import io.tidemark.common.admin.reconcile.Reconciler.RegistrySource;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;

/** Reads a cluster as a declared state. What it cannot read is an error, and never an empty section. */
public final class StateExport {
    private final ClusterClient cluster;
    private final RegistrySource registry;
    private final DeclaredScope named;
    private final DeclaredScope scope;
    private final Consumer<String> onWarning;

    /** @param scope the names to export, which the result then has as its scope; empty for all, and no scope */
    public StateExport(ClusterClient cluster, RegistrySource registry, DeclaredScope scope,
            Consumer<String> onWarning) {
        this.cluster = cluster;
        this.registry = registry;
        this.onWarning = onWarning;
        named = scope;
        this.scope = scope.isEmpty() ? DeclaredScope.everything() : scope;
    }

    public DeclaredState read(Set<Section> sections) throws CommandException {
        return new DeclaredState(List.of(new ClusterIds(List.of(cluster.clusterId()), SourceLine.NONE)),
                named.coveredBy(sections), //
                sections.contains(Section.TOPICS) ? topics() : List.of(),
                sections.contains(Section.USERS) ? users() : List.of(),
                sections.contains(Section.ACLS) ? acls() : Map.of(),
                sections.contains(Section.QUOTAS) ? quotas() : List.of(),
                sections.contains(Section.GROUPS) ? groups() : List.of(),
                sections.contains(Section.SCHEMAS) ? subjects(registry.get()) : List.of());
    }

    private static Unreadable failing(String kind) {
        return (name, failure) -> {
            throw new CommandException(
                    "Failed to read the " + kind + " '" + name + "': " + failure.getMessage(),
                    failure);
        };
    }

    private List<DeclaredTopic> topics() throws CommandException {
        Optional<String> doubt = LiveTopic.doubtAboutList(cluster);
        if (doubt.isPresent() && named.isEmpty())
            throw new CommandException(doubt.get() + " Name the topics to export with --scope");
        doubt.ifPresent(each -> onWarning.accept(each + " The export lacks the hidden topics in its scope."));
        List<String> names = cluster.topicNames(false).stream()
                .filter(each -> scope.contains(NameKind.TOPICS, each) && !LiveTopic.isOfCluster(each))
                .toList();
        return LiveTopic.read(cluster, names, failing("topic")).values().stream().map(this::declare).toList();
    }

    private DeclaredTopic declare(LiveTopic topic) {
        boolean isUniform = topic.replicaCounts().size() == 1;
        if (!isUniform)
            onWarning.accept("The partitions of '%s' have %s replicas, so the export names no number."
                    .formatted(topic.name(), Wording.list(topic.replicaCounts())));
        return new DeclaredTopic(topic.name(), Optional.of(topic.partitions()),
                isUniform ? Optional.of(topic.replicaCounts().getFirst()) : Optional.empty(),
                OwnSettings.declare(topic.config()), SourceLine.NONE);
    }

    private List<DeclaredUser> users() throws CommandException {
        return UserPlanner.read(cluster).entrySet().stream()
                .filter(each -> scope.contains(NameKind.USERS, each.getKey()))
                .map(each -> new DeclaredUser(each.getKey(), each.getValue(), Optional.empty(),
                        Optional.empty(),
                        SourceLine.NONE))
                .toList();
    }

    private Map<AclBinding, SourceLine> acls() throws CommandException {
        return AclList.of(AclPlanner.read(cluster).orElse(List.of())).acls().stream().filter(scope::contains)
                .filter(each -> isDeclarable(each, NewAcls::usable,
                        "the ACL '" + AclPlanner.describe(each) + "'"))
                .collect(Collectors.toMap(each -> each, _ -> SourceLine.NONE, (one, _) -> one));
    }

    private List<DeclaredQuota> quotas() throws CommandException {
        return QuotaPlanner.read(cluster).stream().filter(each -> scope.contains(each.entity()))
                .filter(each -> isDeclarable(each.entity(), QuotaEntities::checked,
                        "the quota of '" + QuotaEntities.describe(each.entity()) + "'"))
                .toList();
    }

    @FunctionalInterface
    private interface Normalization<T> {
        T apply(T value) throws CommandException;
    }

    /** Other tools store typing errors, which the reader of the files would refuse or take for something else. */
    private <T> boolean isDeclarable(T value, Normalization<T> asRead, String description) {
        String reason = "a name in it is not written as clients have it";
        try {
            if (asRead.apply(value).equals(value))
                return true;
        } catch (CommandException e) {
            reason = e.getMessage();
        }
        onWarning.accept("The export leaves out " + description + ": " + reason);
        return false;
    }

    private List<DeclaredGroup> groups() throws CommandException {
        return OwnSettings.OF_GROUPS.read(cluster, GroupPlanner.configured(cluster, scope), failing("group"))
                .entrySet().stream().filter(each -> !each.getValue().isEmpty())
                .map(each -> new DeclaredGroup(each.getKey(), OwnSettings.declare(each.getValue()),
                        SourceLine.NONE))
                .toList();
    }

    /** Exports the latest version of each subject, and the earlier ones to which an exported version refers. */
    private List<DeclaredSubject> subjects(RegistryClient client) throws CommandException {
        Map<String, NavigableMap<Integer, RegisteredVersion>> live = SchemaPlanner.read(client);
        live.keySet().removeIf(each -> !scope.contains(NameKind.SUBJECTS, each));
        Map<String, NavigableMap<Integer, RegisteredVersion>> chosen = new TreeMap<>();
        Deque<RegisteredVersion> pending = new ArrayDeque<>(
                live.values().stream().map(each -> each.lastEntry().getValue()).toList());
        while (!pending.isEmpty()) {
            RegisteredVersion next = pending.pop();
            if (chosen.computeIfAbsent(next.subject(), _ -> new TreeMap<>()).put(next.version(),
                    next) == null)
                next.targets().forEach(target -> Optional.ofNullable(live.get(target.subject()))
                        .map(each -> each.get(target.version())).ifPresent(pending::push));
        }
        List<DeclaredSubject> subjects = new ArrayList<>();
        for (Map.Entry<String, NavigableMap<Integer, RegisteredVersion>> each : chosen.entrySet())
            subjects.add(new DeclaredSubject(each.getKey(),
                    Optional.ofNullable(
                            client.settings().own(each.getKey()).path(SettingsClient.COMPATIBILITY)
                                    .textValue()),
                    each.getValue().values().stream().map(version -> declare(version, chosen)).toList(),
                    SourceLine.NONE));
        return subjects;
    }

    /** Another registry gives the versions other numbers, so a reference names a position among the exported ones. */
    private static DeclaredVersion declare(RegisteredVersion version,
            Map<String, NavigableMap<Integer, RegisteredVersion>> chosen) {
        Map<String, String> references = new LinkedHashMap<>();
        for (NamedReference each : version.definition().references()) {
            NavigableMap<Integer, RegisteredVersion> exported = chosen
                    .get(each.target(version.subject()).subject());
            references.put(each.name(),
                    each.subject() + (exported != null && exported.containsKey(each.version())
                            ? "@" + exported.headMap(each.version(), true).size() : ":" + each.version()));
        }
        return new DeclaredVersion(version.definition().withReferences(List.of()), references,
                SourceLine.NONE);
    }
}

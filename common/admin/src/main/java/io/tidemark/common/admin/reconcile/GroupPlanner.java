package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredGroup;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.OwnSettings.SettingsChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource;

/** Plans the settings of groups. A group needs no creation, and its members and offsets are never touched. */
final class GroupPlanner {
    private final Planning planning;
    private final ClusterClient cluster;

    GroupPlanner(Planning planning) {
        this.planning = planning;
        cluster = planning.cluster();
    }

    /** Returns the names of the groups in a scope that have settings. */
    static List<String> configured(ClusterClient cluster, DeclaredScope scope) throws CommandException {
        return cluster
                .await(cluster.admin()
                        .listConfigResources(Set.of(ConfigResource.Type.GROUP),
                                new ListConfigResourcesOptions())
                        .all())
                .stream().map(ConfigResource::name).filter(each -> scope.contains(NameKind.GROUPS, each))
                .sorted()
                .toList();
    }

    void plan() throws CommandException {
        Map<String, DeclaredGroup> groups = new LinkedHashMap<>();
        planning.state().groups().forEach(each -> groups.put(each.name(), each));
        if (planning.state().scope().hasAny(NameKind.GROUPS))
            configured(cluster, planning.state().scope())
                    .forEach(each -> groups.putIfAbsent(each,
                            new DeclaredGroup(each, Map.of(), SourceLine.NONE)));
        Map<String, Map<String, String>> live = OwnSettings.OF_GROUPS.read(cluster, groups.keySet(),
                (group, failure) -> planning.plan().refuse(name(requireNonNull(groups.get(group))),
                        failure.getMessage()));
        Step<SettingsChange> step = planning.plan().validatedStep(Stage.CONFIGURE_GROUPS,
                OwnSettings.sender(cluster));
        for (DeclaredGroup group : groups.values()) {
            Map<String, String> own = live.get(group.name());
            if (own == null)
                continue;
            Action action = own.isEmpty() ? Action.CREATE
                    : group.config().isEmpty() ? Action.REMOVE : Action.UPDATE;
            OwnSettings.OF_GROUPS
                    .compare(planning, name(group), group.config(), own,
                            planning.isInScope(NameKind.GROUPS, group.name()))
                    .filter(change -> !change.isEmpty())
                    .ifPresent(change -> step.add(name(group).to(action, change.lines()), change));
        }
    }

    private static ResourceName name(DeclaredGroup group) {
        return new ResourceName(Section.GROUPS, group.name(), group.at());
    }
}

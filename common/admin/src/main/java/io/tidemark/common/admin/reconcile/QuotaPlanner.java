package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredQuota;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Step.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Plans quotas. */
final class QuotaPlanner {
    private final Planning planning;
    private final ClusterClient cluster;
    private final Step<ClientQuotaAlteration> changes;
    private final Step<ClientQuotaAlteration> removals;

    QuotaPlanner(Planning planning) {
        this.planning = planning;
        cluster = planning.cluster();
        changes = planning.plan().validatedStep(Stage.SET_QUOTAS, this::alter);
        removals = planning.plan().validatedStep(Stage.REMOVE_QUOTAS, this::alter);
    }

    /** Returns all quotas, sorted by whom they are for. */
    static List<DeclaredQuota> read(ClusterClient cluster) throws CommandException {
        return QuotaEntities.all(cluster).entrySet().stream()
                .map(each -> new DeclaredQuota(each.getKey(), new TreeMap<>(each.getValue()),
                        SourceLine.NONE))
                .sorted(Comparator.comparing(each -> QuotaEntities.describe(each.entity()))).toList();
    }

    void plan() throws CommandException {
        DeclaredScope scope = planning.state().scope();
        if (planning.state().quotas().isEmpty() && !scope.hasAny(NameKind.USERS)
                && !scope.hasAny(NameKind.CLIENTS))
            return;
        Map<ClientQuotaEntity, DeclaredQuota> live = new LinkedHashMap<>();
        read(cluster).forEach(each -> live.put(each.entity(), each));
        for (DeclaredQuota quota : planning.state().quotas()) {
            DeclaredQuota existing = live.remove(quota.entity());
            Map<String, Double> before = existing == null ? Map.of() : existing.limits();
            planLimits(quota, before);
            planRemovals(quota, before);
        }
        live.values().stream().filter(each -> scope.contains(each.entity())).forEach(
                each -> planRemovals(new DeclaredQuota(each.entity(), Map.of(), SourceLine.NONE),
                        each.limits()));
    }

    private static ResourceName name(DeclaredQuota quota) {
        return new ResourceName(Section.QUOTAS, QuotaEntities.describe(quota.entity()), quota.at());
    }

    private void planLimits(DeclaredQuota quota, Map<String, Double> before) {
        List<Op> operations = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        quota.limits().forEach((key, value) -> {
            Double old = before.get(key);
            if (!value.equals(old)) {
                operations.add(new Op(key, value));
                lines.add(key + ": "
                        + (old == null ? QuotaValue.format(key, value) : transition(key, old, value)));
            }
        });
        if (!operations.isEmpty())
            changes.add(name(quota).to(before.isEmpty() ? Action.CREATE : Action.UPDATE, lines),
                    new ClientQuotaAlteration(quota.entity(), operations));
    }

    /** Rounding must not hide a small change. */
    private static String transition(String key, double before, double after) {
        String from = QuotaValue.format(key, before);
        String to = QuotaValue.format(key, after);
        return from.equals(to) ? before + " → " + after : from + " → " + to;
    }

    private void planRemovals(DeclaredQuota quota, Map<String, Double> before) {
        List<Op> operations = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        before.forEach((key, value) -> {
            String line = key + ": " + QuotaValue.format(key, value);
            if (!quota.limits().containsKey(key)
                    && planning.prunes(name(quota), line,
                            planning.state().scope().contains(quota.entity()))) {
                operations.add(new Op(key, null));
                lines.add(line);
            }
        });
        if (!operations.isEmpty())
            removals.add(name(quota).to(Action.REMOVE, lines),
                    new ClientQuotaAlteration(quota.entity(), operations));
    }

    private Outcome<ClientQuotaAlteration> alter(List<ClientQuotaAlteration> batch, boolean validateOnly) {
        Map<ClientQuotaEntity, KafkaFuture<Void>> results = cluster.admin()
                .alterClientQuotas(batch, new AlterClientQuotasOptions().validateOnly(validateOnly)).values();
        return each -> cluster.await(requireNonNull(results.get(each.entity())));
    }
}

package io.tidemark.cli.kafka.configs;

import io.tidemark.cli.kafka.configs.EntityOptions.SelectedEntity;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.jspecify.annotations.Nullable;

/** The quotas of users, clients and addresses. */
record ClientQuotas(ClusterClient clusterClient) {
    /** Prints the quotas of exactly this combination of entities, in the format of Kafka's tool. */
    void describe(List<SelectedEntity> entities, PrintWriter out) throws CommandException {
        ClientQuotaFilter filter = ClientQuotaFilter
                .containsOnly(entities.stream().map(ClientQuotas::component).toList());
        clusterClient.await(clusterClient.admin().describeClientQuotas(filter).entities()).entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> line(each.getKey(), each.getValue())).sorted().forEach(out::println);
    }

    private static ClientQuotaFilterComponent component(SelectedEntity entity) {
        String type = entity.type().quotaType();
        if (entity.name() == null)
            return ClientQuotaFilterComponent.ofEntityType(type);
        return entity.isDefault() ? ClientQuotaFilterComponent.ofDefaultEntity(type)
                : ClientQuotaFilterComponent.ofEntity(type, entity.name());
    }

    static String line(ClientQuotaEntity entity, Map<String, Double> quotas) {
        return ConsoleText.sanitize("Quota configs for " + label(entity) + " are "
                + new TreeMap<>(quotas).entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining(", ")));
    }

    private static String label(ClientQuotaEntity entity) {
        return Arrays.stream(EntityType.values())
                .filter(type -> entity.entries().containsKey(type.quotaType()))
                .map(type -> label(type, entity.entries().get(type.quotaType())))
                .collect(Collectors.joining(", "));
    }

    private static String label(EntityType type, @Nullable String name) {
        return name == null ? "the default " + type.quotaLabel() : type.quotaLabel() + " '" + name + "'";
    }

    /** Changes the quotas of a combination of entities, and returns warnings about their names. */
    List<String> alter(List<SelectedEntity> entities, ConfigChanges changes) throws CommandException {
        Map<String, @Nullable String> names = new HashMap<>();
        entities.forEach(each -> names.put(each.type().quotaType(), each.isDefault() ? null : each.name()));
        List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
        for (Map.Entry<String, String> each : changes.set().entrySet())
            operations.add(new ClientQuotaAlteration.Op(each.getKey(),
                    QuotaValue.parseNumber(each.getKey(), each.getValue())));
        changes.deleted().forEach(key -> operations.add(new ClientQuotaAlteration.Op(key, null)));
        ClientQuotaEntity entity = new ClientQuotaEntity(names);
        QuotaEntities.alter(clusterClient, entity, operations, false);
        return changes.set().isEmpty() ? List.of() : QuotaEntities.warnings(clusterClient, entity);
    }
}

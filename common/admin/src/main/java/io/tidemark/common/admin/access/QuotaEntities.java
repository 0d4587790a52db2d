package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.jspecify.annotations.Nullable;

/** Reads quotas, and describes whom they are for. */
public final class QuotaEntities {
    /**
     * A type of entities.
     *
     * @param name of the type in Kafka's requests
     * @param noun in sentences
     * @param field in JSON
     */
    private record EntityKind(String name, String noun, String field) {}

    /** In the order in which they are shown. */
    private static final List<EntityKind> KINDS = List.of(
            new EntityKind(ClientQuotaEntity.USER, "user", "user"),
            new EntityKind(ClientQuotaEntity.CLIENT_ID, "client", "clientId"),
            new EntityKind(ClientQuotaEntity.IP, "address", "address"));

    private QuotaEntities() {}

    /** Returns all quotas. */
    public static Map<ClientQuotaEntity, Map<String, Double>> all(ClusterClient cluster)
            throws CommandException {
        return cluster.await(cluster.admin().describeClientQuotas(ClientQuotaFilter.all()).entities());
    }

    /** Returns the quotas of exactly this entity. */
    public static Map<String, Double> of(ClusterClient cluster, ClientQuotaEntity entity)
            throws CommandException {
        List<ClientQuotaFilterComponent> parts = new ArrayList<>();
        entity.entries().forEach((type, name) -> parts
                .add(name == null ? ClientQuotaFilterComponent.ofDefaultEntity(type)
                        : ClientQuotaFilterComponent.ofEntity(type, name)));
        return cluster.await(
                cluster.admin().describeClientQuotas(ClientQuotaFilter.containsOnly(parts)).entities())
                .getOrDefault(entity, Map.of());
    }

    /**
     * Changes quotas of an entity: all of them, or none.
     *
     * @param validateOnly whether the cluster only checks the change
     */
    public static void alter(ClusterClient cluster, ClientQuotaEntity entity,
            Collection<ClientQuotaAlteration.Op> changes, boolean validateOnly) throws CommandException {
        cluster.await(cluster.admin().alterClientQuotas(List.of(new ClientQuotaAlteration(entity, changes)),
                new AlterClientQuotasOptions().validateOnly(validateOnly)).all());
    }

    /** Describes an entity as a part of a sentence, such as "user ann, each client". */
    public static String describe(ClientQuotaEntity entity) {
        List<String> parts = new ArrayList<>();
        for (EntityKind kind : KINDS) {
            if (!entity.entries().containsKey(kind.name()))
                continue;
            String name = entity.entries().get(kind.name());
            parts.add(name == null ? "each " + kind.noun() : kind.noun() + " " + name);
        }
        return String.join(", ", parts);
    }

    /** Returns the fields of an entity; null stands for the default of its type. */
    public static Map<String, @Nullable String> json(ClientQuotaEntity entity) {
        Map<String, @Nullable String> fields = new LinkedHashMap<>();
        for (EntityKind kind : KINDS) {
            if (entity.entries().containsKey(kind.name()))
                fields.put(kind.field(), entity.entries().get(kind.name()));
        }
        return fields;
    }
}

package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.text.Blanks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** What stands for all names in ACLs, and in the output of Kafka's older tools. */
    private static final Set<String> WILDCARDS = Set.of("*", "<default>");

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

    /** Returns an entity with its names as clients have them, and refuses names that would match no client. */
    public static ClientQuotaEntity checked(ClientQuotaEntity typed) throws CommandException {
        Map<String, @Nullable String> parts = new HashMap<>(typed.entries());
        for (EntityKind kind : KINDS) {
            String text = parts.get(kind.name());
            if (text == null)
                continue;
            String name = kind.name().equals(ClientQuotaEntity.USER) ? UserNames.parse(text)
                    : Blanks.strip(text);
            if (WILDCARDS.contains(name))
                throw new CommandException("'%s' is no wildcard in a quota: use the default for each %s"
                        .formatted(name, kind.noun()));
            parts.put(kind.name(), name);
        }
        return new ClientQuotaEntity(parts);
    }

    /** Returns the entity whose quotas are to be removed: exactly as typed if it has any, or else {@link #checked}. */
    public static ClientQuotaEntity toRemove(ClusterClient cluster, ClientQuotaEntity typed)
            throws CommandException {
        return of(cluster, typed).isEmpty() ? checked(typed) : typed;
    }

    /** Returns a sentence for each reason why the quotas of an entity may apply to nobody. */
    public static List<String> warnings(ClusterClient cluster, ClientQuotaEntity entity) {
        try {
            ClientQuotaEntity meant = checked(entity);
            if (!meant.equals(entity))
                return List.of(
                        "This does not apply to " + describe(meant) + ", since names must match exactly.");
        } catch (CommandException e) {
            return List.of(e.getMessage() + ".");
        }
        String user = entity.entries().get(ClientQuotaEntity.USER);
        return user == null ? List.of() : UserNames.warnings(cluster, List.of(user));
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

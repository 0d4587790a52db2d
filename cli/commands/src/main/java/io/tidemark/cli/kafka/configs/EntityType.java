package io.tidemark.cli.kafka.configs;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** What {@code --entity-type} can name: each type has either settings or quotas. */
enum EntityType {
    TOPICS("topics", ConfigResource.Type.TOPIC), //
    BROKERS("brokers", ConfigResource.Type.BROKER), //
    BROKER_LOGGERS("broker-loggers", ConfigResource.Type.BROKER_LOGGER), //
    CLIENT_METRICS("client-metrics", ConfigResource.Type.CLIENT_METRICS), //
    GROUPS("groups", ConfigResource.Type.GROUP), //
    USERS("users", ClientQuotaEntity.USER, "user-principal"), //
    CLIENTS("clients", ClientQuotaEntity.CLIENT_ID, "client-id"), //
    IPS("ips", ClientQuotaEntity.IP, "ip");

    private final String word;
    private final ConfigResource.@Nullable Type resourceType;
    private final String quotaType;
    private final String quotaLabel;

    EntityType(String word, ConfigResource.Type resourceType) {
        this.word = word;
        this.resourceType = resourceType;
        this.quotaType = "";
        this.quotaLabel = "";
    }

    EntityType(String word, String quotaType, String quotaLabel) {
        this.word = word;
        this.resourceType = null;
        this.quotaType = quotaType;
        this.quotaLabel = quotaLabel;
    }

    static Optional<EntityType> find(String word) {
        return Arrays.stream(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    /** All values of {@code --entity-type}. */
    static String words() {
        return Arrays.stream(values()).map(EntityType::word).collect(Collectors.joining(", "));
    }

    String word() {
        return word;
    }

    /** The word for one entity of this type, as Kafka's tool prints it. */
    String singular() {
        return word.substring(0, word.length() - 1);
    }

    /** The type of the resource with the settings; null if the type has quotas. */
    ConfigResource.@Nullable Type resourceType() {
        return resourceType;
    }

    /** The type in requests about quotas; empty if the type has settings. */
    String quotaType() {
        return quotaType;
    }

    /** The name of the type in the output about quotas. */
    String quotaLabel() {
        return quotaLabel;
    }
}

package io.tidemark.testing.conformance.plugin;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.jspecify.annotations.Nullable;

/** Gives the client ids "TEAM-..." the quota of the client id "TEAM" to share, and throws for the client id "broken". */
public final class SampleQuotas implements ClientQuotaCallback {
    private final Map<String, Double> limits = new ConcurrentHashMap<>();

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal principal,
            String clientId) {
        if (clientId.equals("broken"))
            throw new IllegalStateException("of the sample");
        return Map.of("team", clientId.split("-", 2)[0]);
    }

    @Override
    public @Nullable Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
        return limits.get(type + tags.get("team"));
    }

    @Override
    public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double limit) {
        limits.put(type + entity.configEntities().getLast().name(), limit);
    }

    @Override
    public void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {
        limits.remove(type + entity.configEntities().getLast().name());
    }

    @Override
    public boolean quotaResetRequired(ClientQuotaType type) {
        return false;
    }

    @Override
    public void close() {}
}

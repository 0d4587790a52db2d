package io.tidemark.controller.service;

import io.tidemark.common.config.PluginLoader;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.plugin.PluginPool;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.decision.PolicyVerdicts;
import io.tidemark.controller.decision.PolicyVerdicts.PolicyQuestion;
import io.tidemark.controller.decision.Refusal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The policies that a controller's file names. As in Kafka they are called by one thread, but that is not the
 * controller's. Confined to the controller's shard.
 */
public final class PolicyPlugins implements AutoCloseable {
    private static final int MAX_MESSAGE_CHARS = 4_000;

    private final PluginPool pool;
    private final @Nullable CreateTopicPolicy topics;
    private final @Nullable AlterConfigPolicy configs;

    /** Creates the policies, if there are any. Blocks. */
    public PolicyPlugins(PluginLoader loader) throws IOException {
        pool = loader.newPool("policy", 1);
        topics = create(loader, ReplicationKeys.CREATE_TOPIC_POLICY_CLASS_NAME, CreateTopicPolicy.class);
        configs = create(loader, ReplicationKeys.ALTER_CONFIG_POLICY_CLASS_NAME, AlterConfigPolicy.class);
    }

    private <T> @Nullable T create(PluginLoader loader, ConfigKey<Optional<String>> key, Class<T> type)
            throws IOException {
        Optional<String> className = loader.config().get(key);
        return className.isEmpty() ? null : loader.create(pool, key, className.get(), type);
    }

    boolean hasAny() {
        return topics != null || configs != null;
    }

    boolean appliesTo(ApiKeys key) {
        return switch (key) {
            case CREATE_TOPICS -> hasAny();
            case ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS -> configs != null;
            default -> false;
        };
    }

    /** @param then gets the refusal of each change, if any; or nothing if the policy has not answered */
    void ask(Shard shard, List<PolicyQuestion> questions,
            Consumer<Optional<Map<PolicyQuestion, Optional<Refusal>>>> then) {
        pool.call(shard,
                () -> questions.stream().distinct().collect(Collectors.toMap(each -> each, this::validate)),
                then);
    }

    private Optional<Refusal> validate(PolicyQuestion question) {
        try {
            if (topics != null && question instanceof PolicyVerdicts.OfTopic(var topic))
                topics.validate(topic);
            if (configs != null && question instanceof PolicyVerdicts.OfConfigs(var change))
                configs.validate(change);
            return Optional.empty();
        } catch (ApiException | ConfigException e) {
            Errors error = e instanceof ApiException ? Errors.forException(e) : Errors.INVALID_CONFIG;
            String why = Objects.requireNonNullElse(e.getMessage(), error.message());
            return Optional
                    .of(new Refusal(error, why.substring(0, Math.min(why.length(), MAX_MESSAGE_CHARS))));
        }
    }

    @Override
    public void close() {
        if (hasAny())
            pool.close(() -> Utils.closeAllQuietly(new AtomicReference<>(), "policy", topics, configs));
    }
}

package io.tidemark.controller.decision.config;

import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * The configs of topics that decisions use: the topic's own values, those of all brokers, and the controller's file.
 * Immutable; for one image.
 */
public final class TopicConfigs {
    private final ClusterImage image;
    private final DecisionContext context;
    private final TopicDefaults defaults;

    public TopicConfigs(ClusterImage image, DecisionContext context) {
        this.image = image;
        this.context = context;
        ConfigImage ofNode = image.configs().of(ConfigResource.broker(context.config().nodeId()));
        ConfigImage ofAll = image.configs().of(ConfigResource.CLUSTER_DEFAULT);
        defaults = new TopicDefaults(context.config(), ofNode.values(), ofAll.values());
    }

    /** Returns the effective configs of a topic with these values of its own. */
    public TopicConfig with(Map<String, String> own) {
        return defaults.forTopic(own);
    }

    /** Returns the effective configs of that topic. */
    public TopicConfig of(TopicImage topic) {
        return with(image.configs().of(ConfigResource.topic(topic.name())).values());
    }

    TopicDefaults defaults() {
        return defaults;
    }

    /** Returns why a new topic cannot have these values; empty if it can. */
    public Optional<Refusal> refuse(String topic, Map<String, String> own) {
        for (Map.Entry<String, String> each : own.entrySet()) {
            ConfigOperation set = ConfigOperation.set(each.getKey(), each.getValue());
            if (AlteredKey.of(DynamicConfigKeys.TOPIC, ConfigImage.EMPTY, set,
                    defaults) instanceof AlteredKey.Refused(Refusal refusal))
                return Optional.of(refusal);
        }
        return refuseTogether(topic, own);
    }

    /** Returns why these values contradict each other; empty if they do not. */
    Optional<Refusal> refuseTogether(String topic, Map<String, String> own) {
        TopicConfig config = with(own);
        return TopicRules.problem(topic, config, context.config())
                .or(() -> TopicRules.validationProblem(topic, config, image.features()))
                .or(() -> SchedulerRules.problem(topic, config))
                .map(problem -> new Refusal(Errors.INVALID_CONFIG, problem))
                .or(() -> DeletionProtection.refuseAtLevel(config, image.features()));
    }

    /** Returns why a topic cannot change from values of its own to others; empty if it can. */
    Optional<Refusal> refuseChange(String topic, Map<String, String> before, Map<String, String> after) {
        TopicImage existing = image.topics().topic(topic);
        if (existing != null && image.mirrors().isReadOnly(existing.id())
                && with(after).get(TopicKeys.REMOTE_STORAGE_ENABLE))
            return Optional.of(new Refusal(Errors.INVALID_CONFIG, "remote.storage.enable cannot be true for a"
                    + " mirror's read-only copy: run 'tidemark mirror promote' first."));
        return TopicRules.changeProblem(topic, with(before), with(after))
                .or(() -> SchedulerRules.changeProblem(with(before), with(after)))
                .map(problem -> new Refusal(Errors.INVALID_CONFIG, problem))
                .or(() -> DeletionProtection.refuseChange(image, topic, with(before), with(after)));
    }
}

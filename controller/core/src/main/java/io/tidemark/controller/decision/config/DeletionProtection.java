package io.tidemark.controller.decision.config;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.FeaturesImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** The rules of {@code deletion.protection.enable}. It must be switched off by a request of its own. */
public final class DeletionProtection {
    private DeletionProtection() {}

    /** Refuses the deletion of a protected topic, or of its records. */
    public static Optional<Refusal> refuseDeletion(ClusterImage image, String topic) {
        return image.configs().isProtected(topic)
                ? Optional.of(refusal(topic, "deletion")) : Optional.empty();
    }

    /** Refuses a protection that older nodes would ignore. */
    static Optional<Refusal> refuseAtLevel(TopicConfig topic, FeaturesImage features) {
        if (!topic.get(TopicKeys.DELETION_PROTECTION_ENABLE)
                || features.level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_DELETED_TOPICS)
            return Optional.empty();
        return Optional.of(new Refusal(Errors.INVALID_CONFIG, "Deletion protection needs level "
                + KnownFeatures.WITH_DELETED_TOPICS
                + " of metadata.version, since older nodes would ignore it:"
                + " upgrade all nodes, then run 'tidemark features upgrade'."));
    }

    /** Refuses a change by which a protected topic would keep fewer records, or the audit topic not name its readers. */
    static Optional<Refusal> refuseChange(ClusterImage image, String topic, TopicConfig before,
            TopicConfig after) {
        if (!image.configs().isProtected(topic))
            return Optional.empty();
        if (AuditTopic.is(topic) && recordsReads(before) && !recordsReads(after))
            return Optional.of(refusal(topic, "reads that are not recorded"));
        return shortening(before, after).map(what -> refusal(topic, what));
    }

    private static boolean recordsReads(TopicConfig topic) {
        return topic.get(TopicKeys.AUDIT_OPERATIONS).contains("read");
    }

    /** The same for new values of one broker or of all, which protected topics may inherit. */
    static Optional<Refusal> refuseDefaults(ClusterImage image, NodeConfig node, ConfigResource changed,
            Map<String, String> values) {
        Map<String, String> was = image.configs().of(changed).values();
        Map<String, String> ofAll = image.configs().of(ConfigResource.CLUSTER_DEFAULT).values();
        Function<Map<String, String>, TopicDefaults> defaults = each -> changed
                .equals(ConfigResource.CLUSTER_DEFAULT)
                        ? new TopicDefaults(node, Map.of(), each) : new TopicDefaults(node, each, ofAll);
        TopicDefaults before = defaults.apply(was);
        TopicDefaults after = defaults.apply(values);
        Stream<ConfigResource> own = InternalTopics.NAMES.stream()
                .filter(each -> image.topics().topic(each) != null).map(ConfigResource::topic);
        return Stream.concat(own, image.configs().byResource().keySet().stream())
                .filter(each -> each.type() == ConfigResourceType.TOPIC
                        && image.configs().isProtected(each.name()))
                .flatMap(each -> {
                    Map<String, String> set = image.configs().of(each).values();
                    return refuseChange(image, each.name(), before.forTopic(set), after.forTopic(set))
                            .stream();
                })
                .findFirst();
    }

    private static Optional<String> shortening(TopicConfig before, TopicConfig after) {
        List<String> policies = new ArrayList<>(after.get(TopicKeys.CLEANUP_POLICY));
        // Compaction takes nothing from the cluster's own topics, so their default protection does not restrict it.
        if (!before.get(TopicKeys.DELETION_PROTECTION_ENABLE))
            policies.removeIf("compact"::equals);
        if (!before.get(TopicKeys.CLEANUP_POLICY).containsAll(policies))
            return Optional.of("a further cleanup.policy");
        if (before.get(TopicKeys.REMOTE_STORAGE_ENABLE) && !after.get(TopicKeys.REMOTE_STORAGE_ENABLE))
            return Optional.of("the deletion of its remote segments");
        boolean goesByAge = policies.contains("delete")
                || (policies.contains("compact") && after.get(TopicKeys.MIN_COMPACTION_LAG_MS) > 0);
        if (goesByAge && before.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE)
                && !after.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE))
            return Optional.of("retention by timestamps alone");
        List<ConfigKey<Long>> limits = new ArrayList<>();
        if (policies.contains("delete"))
            limits.addAll(List.of(TopicKeys.RETENTION_MS, TopicKeys.RETENTION_BYTES));
        if (policies.contains("compact"))
            limits.addAll(List.of(TopicKeys.MIN_COMPACTION_LAG_MS, TopicKeys.DELETE_RETENTION_MS));
        return limits.stream().filter(key -> limit(after, key) < limit(before, key)).findFirst()
                .map(key -> "a lower " + key.name());
    }

    private static long limit(TopicConfig topic, ConfigKey<Long> key) {
        return topic.get(key) < 0 ? Long.MAX_VALUE : topic.get(key);
    }

    private static Refusal refusal(String topic, String against) {
        return new Refusal(Errors.POLICY_VIOLATION, "The topic " + topic + " is protected against " + against
                + ": set its deletion.protection.enable to false first.");
    }
}

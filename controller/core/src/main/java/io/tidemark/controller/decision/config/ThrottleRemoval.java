package io.tidemark.controller.decision.config;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.BalanceKeys;
import io.tidemark.common.config.key.ThrottleKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes the throttle of reassignments after the last one has ended, if a command has asked for that with
 * {@code replication.throttle.auto.remove}. It deletes the topics' lists of replicas, then the brokers' rates and that
 * key. A {@code *} is an operator's limit for a whole topic, and stays.
 */
public final class ThrottleRemoval implements Sweep {
    /** The time between two checks whether it is due. */
    public static final long INTERVAL_MS = 2_000;

    private static final String REQUEST = BalanceKeys.REPLICATION_THROTTLE_AUTO_REMOVE.name();
    private static final List<String> LISTS = List.of(TopicKeys.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
            TopicKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());
    private static final List<String> RATES = List.of(ThrottleKeys.LEADER_REPLICATION_THROTTLED_RATE.name(),
            ThrottleKeys.FOLLOWER_REPLICATION_THROTTLED_RATE.name());

    private boolean isDone;

    /**
     * Starts a removal once no partition has changed between two checks. A command that moves partitions in batches
     * leaves moments without any move, in which its throttle must stay.
     */
    public static final class Trigger {
        private @Nullable TopicsImage lastChecked;

        /** Returns null if no removal is due. */
        @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
        public @Nullable Sweep check(NodeConfig file, ClusterImage image) {
            TopicsImage before = lastChecked;
            lastChecked = isWanted(file, image) ? image.topics() : null;
            return lastChecked != null && lastChecked == before ? new ThrottleRemoval() : null;
        }
    }

    private ThrottleRemoval() {}

    private static boolean isWanted(NodeConfig file, ClusterImage image) {
        DynamicBrokerConfig config = new DynamicBrokerConfig(file, Map.of(),
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
        return config.dynamicValue(BalanceKeys.REPLICATION_THROTTLE_AUTO_REMOVE).orElse(false)
                && image.topics().counts().reassigning() == 0;
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        isDone = true;
        if (!isWanted(context.config(), image))
            return List.of();
        List<MetadataRecord> lists = deletions(image, ConfigResourceType.TOPIC, LISTS).limit(MAX_CHANGES + 1L)
                .toList();
        isDone = lists.size() <= MAX_CHANGES;
        if (!isDone)
            return lists.subList(0, MAX_CHANGES);
        // Without any list, the rates are not those of a reassignment.
        Stream<MetadataRecord> rates = lists.isEmpty() ? Stream.empty()
                : deletions(image, ConfigResourceType.BROKER, RATES);
        MetadataRecord request = deletion(ConfigResource.CLUSTER_DEFAULT, List.of(REQUEST));
        return Stream.of(lists.stream(), rates, Stream.of(request)).flatMap(Function.identity()).toList();
    }

    private static Stream<MetadataRecord> deletions(ClusterImage image, ConfigResourceType type,
            List<String> keys) {
        return image.configs().byResource().entrySet().stream().filter(each -> each.getKey().type() == type)
                .flatMap(each -> {
                    List<String> set = keys.stream().filter(key -> isRemovable(each.getValue().value(key)))
                            .toList();
                    return set.isEmpty() ? Stream.empty() : Stream.of(deletion(each.getKey(), set));
                });
    }

    private static boolean isRemovable(@Nullable String value) {
        return value != null && !value.strip().equals("*");
    }

    private static MetadataRecord deletion(ConfigResource resource, List<String> keys) {
        ConfigChanged.Builder changed = ConfigChanged.newBuilder().setType(resource.type())
                .setName(resource.name());
        keys.forEach(key -> changed.addEntriesBuilder().setKey(key));
        return MetadataRecord.newBuilder().setConfigChanged(changed).build();
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public String toString() {
        return "the removal of the throttle of ended reassignments";
    }
}

package io.tidemark.controller.decision;

import io.tidemark.common.config.CordonConfig;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.BalanceKeys;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.call.ReplicaCapacityField;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The registered brokers that get no new replicas (KIP-1066). */
public record CordonedBrokers(Set<Integer> ids) {
    public static CordonedBrokers of(ClusterImage image, DecisionContext context) {
        return of(image, context.config(), context.reports().capacities());
    }

    public static CordonedBrokers of(ClusterImage image, NodeConfig file, ReplicaCapacities reported) {
        return new CordonedBrokers(image.brokers().byId().keySet().stream()
                .filter(id -> reported.of(id) == ReplicaCapacityField.CORDONED
                        || config(image, file, id).isCordonedInMetadata(id))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the settings of a broker, with the file of this node. */
    public static CordonConfig config(ClusterImage image, NodeConfig file, int brokerId) {
        return new CordonConfig(
                new DynamicBrokerConfig(file, image.configs().of(ConfigResource.broker(brokerId)).values(),
                        image.configs().of(ConfigResource.CLUSTER_DEFAULT).values()));
    }

    /** Returns the sentence that explains why a broker gets no replica. */
    public static String explain(int brokerId) {
        return "Broker " + brokerId + " is cordoned and gets no new replicas; 'tidemark brokers uncordon "
                + brokerId + "' ends that.";
    }

    /** Returns the records that remove a broker's cordon, so that a new broker with its id does not inherit it. */
    public static List<MetadataRecord> clear(ClusterImage image, int brokerId) {
        return Stream.concat(
                without(image, ConfigResource.broker(brokerId), LogKeys.CORDONED_LOG_DIRS, _ -> true),
                without(image, ConfigResource.CLUSTER_DEFAULT, BalanceKeys.REPLICA_REBALANCE_DRAINED_BROKERS,
                        each -> Integer.parseInt(each) == brokerId))
                .toList();
    }

    private static Stream<MetadataRecord> without(ClusterImage image, ConfigResource resource,
            ConfigKey<List<String>> key, Predicate<String> isRemoved) {
        String text = image.configs().of(resource).value(key.name());
        if (text == null || !(key.parse(text) instanceof Parsed.Good<List<String>>(List<String> items))
                || items.stream().noneMatch(isRemoved))
            return Stream.empty();
        String rest = items.stream().filter(isRemoved.negate()).collect(Collectors.joining(","));
        ConfigEntry.Builder entry = ConfigEntry.newBuilder().setKey(key.name());
        return Stream.of(MetadataRecord.newBuilder()
                .setConfigChanged(ConfigChanged.newBuilder().setType(resource.type())
                        .setName(resource.name()).addEntries(rest.isEmpty() ? entry : entry.setValue(rest)))
                .build());
    }
}

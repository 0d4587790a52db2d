package io.tidemark.broker.quota;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuotaEntity;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.quota.QuotaKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaEntity.ConfigEntity;
import org.apache.kafka.server.quota.ClientQuotaEntity.ConfigEntityType;
import org.apache.kafka.server.quota.ClientQuotaType;

/** Passes the stored quotas and the cluster's partitions to a quota callback. Only for the threads of that plug-in. */
final class QuotaPluginUpdates {
    static final Map<QuotaKind, ClientQuotaType> TYPES = Map.of(QuotaKind.PRODUCED_BYTES,
            ClientQuotaType.PRODUCE,
            QuotaKind.CONSUMED_BYTES, ClientQuotaType.FETCH, QuotaKind.REQUEST_TIME, ClientQuotaType.REQUEST,
            QuotaKind.MUTATIONS, ClientQuotaType.CONTROLLER_MUTATION);

    private record CallbackEntity(List<ConfigEntity> configEntities) implements ClientQuotaEntity {}

    private record CallbackEntityPart(String name, ConfigEntityType entityType) implements ConfigEntity {}

    private final ClientQuotaCallback callback;
    private final Supplier<ClusterImage> images;
    private final String listener;
    private ClusterImage delivered = ClusterImage.EMPTY;

    /** @param listener whose addresses describe the brokers */
    QuotaPluginUpdates(ClientQuotaCallback callback, Supplier<ClusterImage> images, String listener) {
        this.callback = callback;
        this.images = images;
        this.listener = listener;
    }

    /** Delivers what has changed since the last call that succeeded. */
    @SuppressWarnings({"ReferenceEquality", "removal"}) // Unchanged metadata is the same object; Kafka 4.4 makes the call.
    synchronized void deliver() {
        ClusterImage newest = images.get();
        if (newest.quotas() != delivered.quotas())
            Stream.of(delivered, newest).flatMap(each -> each.quotas().byEntity().keySet().stream())
                    .distinct()
                    .forEach(entity -> deliver(entity, newest.quotas()));
        if (newest.topics() != delivered.topics() || newest.brokers() != delivered.brokers())
            callback.updateClusterMetadata(cluster(newest));
        delivered = newest;
    }

    private void deliver(QuotaEntity entity, QuotasImage newest) {
        TYPES.forEach((kind, type) -> {
            OptionalDouble limit = newest.limit(entity, kind.key());
            if (limit.equals(delivered.quotas().limit(entity, kind.key())))
                return;
            // Kafka lists the user before the client id.
            ClientQuotaEntity whose = new CallbackEntity(
                    entity.parts().reversed().stream().map(QuotaPluginUpdates::part).toList());
            limit.ifPresentOrElse(value -> callback.updateQuota(type, whose, value),
                    () -> callback.removeQuota(type, whose));
        });
    }

    private static ConfigEntity part(QuotaEntity.Part part) {
        boolean isUser = part.type().equals("user");
        return part.name() == null
                ? new CallbackEntityPart("<default>",
                        isUser ? ConfigEntityType.DEFAULT_USER : ConfigEntityType.DEFAULT_CLIENT_ID)
                : new CallbackEntityPart(part.name(),
                        isUser ? ConfigEntityType.USER : ConfigEntityType.CLIENT_ID);
    }

    private Cluster cluster(ClusterImage image) {
        Map<Integer, Node> nodes = new HashMap<>();
        for (BrokerImage broker : image.brokers().all())
            broker.listener(listener).filter(_ -> !broker.isFenced()).ifPresent(address -> nodes.put(
                    broker.id(),
                    new Node(broker.id(), address.getHost(), address.getPort(), broker.rack().orElse(null))));
        Function<BrokerIds, Node[]> live = ids -> ids.stream().mapToObj(nodes::get).filter(Objects::nonNull)
                .toArray(Node[]::new);
        List<PartitionInfo> partitions = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                PartitionImage partition = topic.partitions().get(i);
                if (nodes.containsKey(partition.leader()))
                    partitions.add(new PartitionInfo(topic.name(), i, nodes.get(partition.leader()),
                            live.apply(partition.replicas()), live.apply(partition.isr())));
            }
        }
        return new Cluster(image.clusterId(), nodes.values(), partitions, Set.of(),
                image.topics().names().stream().filter(Topic::isInternal).collect(Collectors.toSet()));
    }
}

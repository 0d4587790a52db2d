package io.tidemark.broker.catalog;

import io.tidemark.broker.catalog.CatalogOffsets.Commit;
import io.tidemark.broker.coordinator.CoordinatorRuntime.CommittedState;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Stores the offsets of this broker's groups when they have changed. Those in a topic that another cluster has restored
 * stay as they were: later ones are positions in records that the store does not have, and the next restore would take
 * them. Used by one thread at a time; blocks.
 */
final class OffsetPublisher {
    private final Catalog catalog;
    private final TopicDescriptions descriptions;

    /** What is in the store, by the names of the objects of the present coordinators. */
    private final Map<String, CatalogOffsets> published = new HashMap<>();

    OffsetPublisher(Catalog catalog, TopicDescriptions descriptions) {
        this.catalog = catalog;
        this.descriptions = descriptions;
    }

    void publish(List<CommittedState<GroupsState>> coordinators, ClusterImage image, TopicSettings settings)
            throws IOException {
        published.keySet().retainAll(coordinators.stream().map(OffsetPublisher::nameOf).toList());
        Map<String, Optional<Uuid>> ids = new HashMap<>();
        Function<String, Optional<Uuid>> idOf = topic -> ids.computeIfAbsent(topic, _ -> Optional
                .ofNullable(image.topics().topic(topic))
                .filter(_ -> settings.of(topic).get(TopicKeys.REMOTE_STORAGE_ENABLE)).map(TopicImage::id));
        for (CommittedState<GroupsState> each : coordinators) {
            CatalogOffsets offsets = new CatalogOffsets(JsonObject.FORMAT, commitsOf(each.state(), idOf));
            if (!offsets.equals(published.get(nameOf(each))))
                publish(each, withoutChangesInRestoredTopics(each, offsets, image));
        }
    }

    private CatalogOffsets withoutChangesInRestoredTopics(CommittedState<GroupsState> coordinator,
            CatalogOffsets offsets,
            ClusterImage image) throws IOException {
        Set<String> restored = new HashSet<>();
        for (String id : offsets.offsets().stream().map(Commit::topicId).distinct().toList()) {
            if (isRestoredElsewhere(Objects.requireNonNull(image.topics().topic(Uuid.fromString(id)))))
                restored.add(id);
        }
        if (restored.isEmpty())
            return offsets;
        return new CatalogOffsets(JsonObject.FORMAT,
                Stream.concat(offsets.offsets().stream().filter(each -> !restored.contains(each.topicId())),
                        stored(coordinator).stream().filter(each -> restored.contains(each.topicId())))
                        .toList());
    }

    private boolean isRestoredElsewhere(TopicImage topic) throws IOException {
        return descriptions.read(topic.id())
                .filter(stored -> RestoredTopic.isBetween(CatalogTopic.leaderEpochOf(topic),
                        stored.leaderEpoch()))
                .isPresent();
    }

    /** Returns what this coordinator or its predecessor has stored last; nothing if that is damaged. */
    private List<Commit> stored(CommittedState<GroupsState> coordinator) throws IOException {
        CatalogOffsets own = published.get(nameOf(coordinator));
        return own != null ? own.offsets()
                : catalog.offsetsBelow(Catalog.folderOf(coordinator.partition()), _ -> {}).values().stream()
                        .flatMap(each -> each.offsets().stream()).toList();
    }

    private static String nameOf(CommittedState<GroupsState> coordinator) {
        return Catalog.folderOf(coordinator.partition())
                + String.format(Locale.ROOT, "%010d", coordinator.leaderEpoch());
    }

    /** @param idOf returns the id of a topic if it uses the store */
    private static List<Commit> commitsOf(GroupsState state, Function<String, Optional<Uuid>> idOf) {
        List<Commit> commits = new ArrayList<>();
        for (String group : state.groupIds())
            state.offsets(group).forEach((partition, committed) -> idOf.apply(partition.topic())
                    .filter(id -> id.equals(committed.topicId())
                            || committed.topicId().equals(Uuid.ZERO_UUID))
                    .ifPresent(id -> commits.add(new Commit(group, id.toString(), partition.partition(),
                            committed.offset(), committed.metadata(), committed.commitTimestampMs()))));
        return commits;
    }

    private void publish(CommittedState<GroupsState> coordinator, CatalogOffsets offsets) throws IOException {
        String name = nameOf(coordinator);
        CatalogOffsets before = published.remove(name);
        if (!offsets.equals(before)) {
            boolean isEmpty = offsets.offsets().isEmpty();
            if (!isEmpty)
                catalog.put(name, offsets);
            if (isEmpty || before == null)
                catalog.store().delete(catalog.list(Catalog.folderOf(coordinator.partition())).stream()
                        .map(StoredObject::name)
                        .filter(each -> each.compareTo(name) < 0 || (isEmpty && each.equals(name))).toList());
        }
        published.put(name, offsets);
    }
}

package io.tidemark.broker.catalog;

import com.google.protobuf.ByteString;
import io.tidemark.broker.catalog.CatalogOffsets.Commit;
import io.tidemark.broker.coordinator.CoordinatorRuntime.CommittedState;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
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
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Stores the offsets of this broker's groups when they have changed. Those in a topic that another cluster has restored
 * stay as they were: later ones are positions in records that the store does not have, and the next restore would take
 * them. Used by one thread at a time; blocks.
 */
final class OffsetPublisher {
    /** A topic's id, and its text, which all its offsets share. */
    private record TopicId(Uuid id, String text) {}

    private final Catalog catalog;
    private final TopicDescriptions descriptions;

    /** The digests of what is in the store, by the names of the objects of the present coordinators. */
    private final Map<String, ByteString> published = new HashMap<>();

    OffsetPublisher(Catalog catalog, TopicDescriptions descriptions) {
        this.catalog = catalog;
        this.descriptions = descriptions;
    }

    void publish(List<CommittedState<GroupsState>> coordinators, ClusterImage image, TopicSettings settings)
            throws IOException {
        published.keySet().retainAll(coordinators.stream().map(OffsetPublisher::nameOf).toList());
        Map<String, Optional<TopicId>> ids = new HashMap<>();
        Function<String, Optional<TopicId>> idOf = topic -> ids.computeIfAbsent(topic, _ -> Optional
                .ofNullable(image.topics().topic(topic))
                .filter(_ -> settings.of(topic).get(TopicKeys.REMOTE_STORAGE_ENABLE))
                .map(each -> new TopicId(each.id(), each.id().toString())));
        for (CommittedState<GroupsState> each : coordinators) {
            CatalogOffsets offsets = new CatalogOffsets(JsonObject.FORMAT, commitsOf(each.state(), idOf));
            if (!digestOf(offsets).equals(published.get(nameOf(each))))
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
        return catalog.offsetsBelow(Catalog.folderOf(coordinator.partition()), _ -> {}).values().stream()
                .flatMap(each -> each.offsets().stream()).toList();
    }

    private static String nameOf(CommittedState<GroupsState> coordinator) {
        return Catalog.folderOf(coordinator.partition())
                + String.format(Locale.ROOT, "%010d", coordinator.leaderEpoch());
    }

    /** @param idOf returns the id of a topic if it uses the store */
    private static List<Commit> commitsOf(GroupsState state, Function<String, Optional<TopicId>> idOf) {
        List<Commit> commits = new ArrayList<>();
        for (String group : state.groupIds()) {
            for (Map.Entry<TopicPartition, CommittedOffset> each : state.offsets(group)
                    .ofTopics(name -> idOf.apply(name).isPresent())) {
                TopicId topic = idOf.apply(each.getKey().topic()).orElseThrow();
                CommittedOffset committed = each.getValue();
                if (committed.topicId().equals(topic.id()) || committed.topicId().equals(Uuid.ZERO_UUID))
                    commits.add(new Commit(group, topic.text(), each.getKey().partition(), committed.offset(),
                            committed.metadata(), committed.commitTimestampMs()));
            }
        }
        return commits;
    }

    private void publish(CommittedState<GroupsState> coordinator, CatalogOffsets offsets) throws IOException {
        String name = nameOf(coordinator);
        ByteString before = published.remove(name);
        ByteString digest = digestOf(offsets);
        if (!digest.equals(before)) {
            boolean isEmpty = offsets.offsets().isEmpty();
            if (!isEmpty)
                catalog.put(name, offsets);
            if (isEmpty || before == null)
                catalog.store().delete(catalog.list(Catalog.folderOf(coordinator.partition())).stream()
                        .map(StoredObject::name)
                        .filter(each -> each.compareTo(name) < 0 || (isEmpty && each.equals(name))).toList());
        }
        published.put(name, digest);
    }

    /** A copy of the offsets would take several times the memory of the coordinator's own. */
    private static ByteString digestOf(CatalogOffsets offsets) {
        MessageDigest digest = Digests.sha256();
        ByteBuffer numbers = ByteBuffer.allocate(3 * Integer.BYTES + 2 * Long.BYTES);
        for (Commit each : offsets.offsets()) {
            digest.update(numbers.clear().putInt(each.partition()).putLong(each.offset())
                    .putLong(each.commitTimestampMs())
                    .putInt(each.group().length()).putInt(each.metadata().length()).flip());
            digest.update((each.topicId() + each.group() + each.metadata()).getBytes(StandardCharsets.UTF_8));
        }
        return ByteString.copyFrom(digest.digest());
    }
}

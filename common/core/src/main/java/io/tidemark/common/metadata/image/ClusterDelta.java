package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The difference between two images of a cluster: the keys of what changed; the values are in the two images. May
 * contain a key whose value changed and changed back. Immutable; safe on any thread.
 */
public final class ClusterDelta {
    private final ClusterImage before;
    private final ClusterImage after;
    private final Map<Uuid, TopicDelta> topics;
    final ChangedKeys changed;

    /** Takes over the maps and sets; the caller must not modify them any more. */
    ClusterDelta(ClusterImage before, ClusterImage after, Map<Uuid, TopicDelta> topics, ChangedKeys changed) {
        this.before = before;
        this.after = after;
        this.topics = Collections.unmodifiableMap(topics);
        this.changed = changed;
    }

    /**
     * Compares two images of which neither was replayed on the other, such as when a snapshot replaces a node's image.
     * Takes time proportional to the cluster's size.
     */
    public static ClusterDelta between(ClusterImage before, ClusterImage after) {
        Map<Uuid, TopicDelta> topics = new HashMap<>();
        for (TopicImage was : before.topics().all()) {
            TopicImage is = after.topics().topic(was.id());
            if (!was.equals(is))
                topics.put(was.id(), TopicDelta.between(was, is));
        }
        for (TopicImage is : after.topics().all()) {
            if (before.topics().topic(is.id()) == null)
                topics.put(is.id(), TopicDelta.between(null, is));
        }
        return new ClusterDelta(before, after, topics, ChangedKeys.between(before, after));
    }

    public ClusterImage before() {
        return before;
    }

    public ClusterImage after() {
        return after;
    }

    /** The topics that were created, deleted, or had a partition change. */
    public Map<Uuid, TopicDelta> topics() {
        return topics;
    }

    /** The ids of the brokers that were registered, unregistered or changed. */
    public Set<Integer> brokers() {
        return Collections.unmodifiableSet(changed.brokers);
    }

    public Set<ConfigResource> configs() {
        return Collections.unmodifiableSet(changed.configs);
    }

    /** The ids of access rules that were added or removed. */
    public Set<Uuid> acls() {
        return Collections.unmodifiableSet(changed.acls);
    }

    public Set<ScramKey> credentials() {
        return Collections.unmodifiableSet(changed.scram);
    }

    public Set<String> features() {
        return Collections.unmodifiableSet(changed.features);
    }

    public Set<QuotaEntity> quotas() {
        return Collections.unmodifiableSet(changed.quotas);
    }

    /** The ids of the delegation tokens that were created, renewed or removed. */
    public Set<String> tokens() {
        return Collections.unmodifiableSet(changed.tokens);
    }

    public boolean quotasChanged() {
        return !changed.quotas.isEmpty();
    }

    /** Whether the active controller or the voters changed. */
    public boolean quorumChanged() {
        return changed.quorum;
    }

    /** Whether the definition of a mirror or the state of a mirrored topic changed. */
    public boolean mirrorsChanged() {
        return changed.mirrors;
    }

    /** Whether {@link ClusterImage#deletions} may have changed. */
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public boolean deletionsChanged() {
        return before.deletions() != after.deletions();
    }

    /** The topics whose {@linkplain DeletionsImage#history history} has begun or changed, and still exists. */
    public Stream<Uuid> histories() {
        return changed.histories.stream().filter(id -> after.deletions().history(id) != null).sorted();
    }

    /** The topics that were kept before, and are purged now. */
    public List<KeptTopic> purgedTopics() {
        return histories().filter(after.deletions()::isPurged).map(before.deletions()::kept)
                .filter(Objects::nonNull).toList();
    }

    /**
     * Returns this difference in steps within which no topic changes its name. A snapshot may cover both the deletion of
     * a topic and its undelete under another name; then the first step deletes it.
     */
    public List<ClusterDelta> withoutRenames() {
        List<MetadataRecord> deletions = new ArrayList<>();
        for (TopicDelta each : topics.values()) {
            TopicImage was = each.before();
            if (was != null && !was.name().equals(each.name()))
                deletions.add(MetadataRecord.newBuilder()
                        .setTopicKept(TopicKept.newBuilder().setTopicId(UuidValues.of(each.id()))
                                .setAtMs(after.deletions().of(each.id()).stream()
                                        .mapToLong(PastDeletion::getAtMs).max().orElse(0)))
                        .build());
        }
        if (deletions.isEmpty())
            return List.of(this);
        ClusterDelta first = before.replay(deletions, before.endOffset());
        return List.of(first, between(first.after(), after));
    }

    /** Whether nothing except the offset differs. */
    public boolean isEmpty() {
        return topics.isEmpty() && changed.isEmpty() && before.formed().equals(after.formed())
                && before.deletions().equals(after.deletions()) && before.audit().equals(after.audit())
                && before.unknownRecords().equals(after.unknownRecords());
    }

    @Override
    public String toString() {
        return "from %d to %d: topics %s, brokers %s, configs %s".formatted(before.endOffset(),
                after.endOffset(), topics.values(), changed.brokers, changed.configs);
    }

    /** The keys of everything except topics that a replay changed. Filled by one thread, then not modified any more. */
    static final class ChangedKeys {
        final Set<Integer> brokers = new HashSet<>();
        final Set<ConfigResource> configs = new HashSet<>();
        final Set<QuotaEntity> quotas = new HashSet<>();
        final Set<ScramKey> scram = new HashSet<>();
        final Set<Uuid> acls = new HashSet<>();
        final Set<String> tokens = new HashSet<>();
        final Set<String> features = new HashSet<>();
        final Set<Uuid> histories = new HashSet<>();
        boolean producerIds;
        boolean quorum;
        boolean mirrors;

        static ChangedKeys between(ClusterImage before, ClusterImage after) {
            ChangedKeys changed = new ChangedKeys();
            collect(before.brokers().byId(), after.brokers().byId(), changed.brokers);
            collect(before.configs().byResource(), after.configs().byResource(), changed.configs);
            collect(before.quotas().byEntity(), after.quotas().byEntity(), changed.quotas);
            collect(before.access().scram(), after.access().scram(), changed.scram);
            collect(before.access().aclsById(), after.access().aclsById(), changed.acls);
            collect(before.access().tokens(), after.access().tokens(), changed.tokens);
            collect(before.features().byName(), after.features().byName(), changed.features);
            collect(before.deletions().histories(), after.deletions().histories(), changed.histories);
            collect(before.deletions().markedById(), after.deletions().markedById(), changed.histories);
            collect(before.deletions().purged(), after.deletions().purged(), changed.histories);
            changed.producerIds = !before.producerIds().equals(after.producerIds());
            changed.quorum = !before.quorum().equals(after.quorum());
            changed.mirrors = !before.mirrors().equals(after.mirrors());
            return changed;
        }

        @SuppressWarnings("ReferenceEquality")
        private static <K, V> void collect(Map<K, V> before, Map<K, V> after, Set<K> changed) {
            if (before == after)
                return;
            before.forEach((key, was) -> {
                if (!Objects.equals(was, after.get(key)))
                    changed.add(key);
            });
            after.keySet().stream().filter(key -> !before.containsKey(key)).forEach(changed::add);
        }

        boolean isEmpty() {
            return brokers.isEmpty() && configs.isEmpty() && quotas.isEmpty() && scram.isEmpty()
                    && acls.isEmpty()
                    && tokens.isEmpty() && features.isEmpty() && histories.isEmpty() && !producerIds
                    && !quorum
                    && !mirrors;
        }
    }
}

package io.tidemark.common.metadata.image;

import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirrorRemoved;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The mirrors, and the states of the topics that they copy or have copied.
 *
 * @param byName the definitions, with their secrets
 * @param byTopicId the states, by the id of the topic in this cluster
 * @param movedByMirror the names of the promoted topics that were deleted; no set is empty
 */
public record MirrorsImage(TreePMap<String, MirrorChanged> byName,
        TreePMap<Uuid, MirroredTopicChanged> byTopicId, TreePMap<String, TreePSet<String>> movedByMirror) {
    static final MirrorsImage EMPTY = new MirrorsImage(TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /** Returns a definition as it may be shown: its client configs have keys, but no values. */
    public static MirrorChanged withoutSecrets(MirrorChanged mirror) {
        MirrorChanged.Builder shown = mirror.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance());
        shown.getClientConfigsBuilderList().forEach(ConfigEntry.Builder::clearValue);
        return shown.build();
    }

    public @Nullable MirrorChanged mirror(String name) {
        return byName.get(name);
    }

    /** All mirrors, in the order of their names. */
    public Collection<MirrorChanged> all() {
        return byName.values();
    }

    /** The state of a topic; null if no mirror has ever copied it. */
    public @Nullable MirroredTopicChanged topic(Uuid topicId) {
        return byTopicId.get(topicId);
    }

    /** The topics of a mirror, promoted ones included. Takes time proportional to the topics of all mirrors. */
    public List<MirroredTopicChanged> topicsOf(String mirror) {
        return byTopicId.values().stream().filter(each -> each.getMirror().equals(mirror)).toList();
    }

    /** The names of a mirror's promoted topics that were deleted. It does not copy them again. */
    public SortedSet<String> movedTopics(String mirror) {
        return movedByMirror.getOrDefault(mirror, TreePSet.empty());
    }

    /** Whether only a mirror may write to a topic. */
    public boolean isReadOnly(Uuid topicId) {
        MirroredTopicChanged state = topic(topicId);
        return state != null && !state.getPromoted();
    }

    /** Whether a topic is read-only until its restore from a backup has finished. */
    public boolean isBeingRestored(Uuid topicId) {
        MirroredTopicChanged state = topic(topicId);
        return state != null && !state.getPromoted() && state.getMirror().isEmpty();
    }

    /** The states of all such topics. */
    public List<MirroredTopicChanged> beingRestored() {
        return topicsOf("").stream().filter(each -> !each.getPromoted()).toList();
    }

    MirrorsImage changed(MirrorChanged event) {
        if (event.getName().isEmpty())
            throw new IllegalArgumentException("a mirror has no name");
        return new MirrorsImage(byName.plus(event.getName(), event), byTopicId, movedByMirror);
    }

    MirrorsImage removed(MirrorRemoved event) {
        String name = event.getName();
        if (!byName.containsKey(name))
            throw new ContradictingRecord("mirror '" + name + "' was removed, but there is no such mirror");
        MirrorsImage without = new MirrorsImage(byName.minus(name), byTopicId, movedByMirror.minus(name));
        for (MirroredTopicChanged state : topicsOf(name))
            without = without.changed(state.toBuilder().clearMirror().build());
        return without;
    }

    MirrorsImage changed(MirroredTopicChanged event) {
        Uuid id = UuidValues.toUuid(event.getTopicId());
        if (event.getMirror().isEmpty() ? !event.getPromoted() && event.getRestorePoint().isEmpty()
                : !byName.containsKey(event.getMirror()))
            throw new ContradictingRecord("topic " + id + " would be copied by a mirror that does not exist");
        return new MirrorsImage(byName, byTopicId.plus(id, event), movedByMirror);
    }

    /** A node that does not know this kind keeps its records after their mirror is deleted. */
    MirrorsImage changed(MovedTopicChanged event) {
        if (!byName.containsKey(event.getMirror()))
            return this;
        TreePSet<String> before = movedByMirror.getOrDefault(event.getMirror(), TreePSet.empty());
        TreePSet<String> after = event.getMoved() ? before.plus(event.getTopic())
                : before.minus(event.getTopic());
        return new MirrorsImage(byName, byTopicId, after.isEmpty() ? movedByMirror.minus(event.getMirror())
                : movedByMirror.plus(event.getMirror(), after));
    }

    /** Returns the events that restore the moved topics of all mirrors. */
    List<MovedTopicChanged> movedEvents() {
        return movedByMirror.keySet().stream().flatMap(mirror -> movedTopics(mirror).stream().map(
                topic -> MovedTopicChanged.newBuilder().setMirror(mirror).setTopic(topic).setMoved(true)
                        .build()))
                .toList();
    }

    MirrorsImage withoutTopic(Uuid topicId) {
        return new MirrorsImage(byName, byTopicId.minus(topicId), movedByMirror);
    }

    @Override
    public String toString() {
        return "mirrors " + byName.keySet() + " with " + byTopicId.size() + " topics";
    }
}

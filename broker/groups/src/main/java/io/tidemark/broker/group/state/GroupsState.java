package io.tidemark.broker.group.state;

import io.tidemark.broker.group.budget.TextSize;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.committed.PendingOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All groups of one partition of {@code __consumer_offsets}. Immutable; a change copies only what it affects.
 */
public final class GroupsState {
    public static final GroupsState EMPTY = new GroupsState(TreePMap.empty(), "", GroupEntry.NOTHING,
            HashTreePMap.empty(), new Sizes(0, 0, 0));

    /** The estimated heap; the offsets include the pending ones. */
    private record Sizes(long offsetBytes, long pendingBytes, long groupBytes) {}

    /** The key of an offset. */
    private record OffsetKey(String groupId, TopicPartition partition) {
        static final PSortedSet<OffsetKey> NONE = TreePSet.empty(Comparator.comparing(OffsetKey::groupId)
                .thenComparing(key -> key.partition().topic())
                .thenComparingInt(key -> key.partition().partition()));
    }

    /** All groups except for the changes to the latest one. */
    private final PSortedMap<String, GroupEntry> groups;
    /**
     * The group of the last record. Commits of many partitions follow each other, so {@code groups} changes once for
     * all.
     */
    private final String latestId;
    private final GroupEntry latest;
    /** The offsets that each producer has written in its open transaction; some may have been superseded. */
    private final PMap<Long, PSortedSet<OffsetKey>> written;
    private final Sizes sizes;

    private GroupsState(PSortedMap<String, GroupEntry> groups, String latestId, GroupEntry latest,
            PMap<Long, PSortedSet<OffsetKey>> written, Sizes sizes) {
        this.groups = groups;
        this.latestId = latestId;
        this.latest = latest;
        this.written = written;
        this.sizes = sizes;
    }

    /** Returns the estimated heap of all committed and pending offsets. */
    public long offsetBytes() {
        return sizes.offsetBytes();
    }

    /** Returns the estimated heap of the pending offsets. */
    public long pendingBytes() {
        return sizes.pendingBytes();
    }

    /** Returns the estimated heap of all groups and members; see {@link GroupSizes}. */
    public long groupBytes() {
        return sizes.groupBytes();
    }

    /** Whether there is a group of any protocol with this id, or offsets. */
    public boolean exists(String groupId) {
        return !entry(groupId).isNothing();
    }

    /** All groups that have members or offsets, including pending transactional offsets; sorted. */
    public NavigableSet<String> groupIds() {
        return all().keySet();
    }

    /** The groups of one protocol; sorted. */
    public List<String> groupIds(GroupKind kind) {
        List<String> ids = new ArrayList<>();
        all().forEach((groupId, entry) -> {
            if (entry.kind() == kind)
                ids.add(groupId);
        });
        return ids;
    }

    /** A classic group; null if there is none, though it may have offsets. */
    public @Nullable StoredGroup group(String groupId) {
        return entry(groupId).group();
    }

    /** A consumer group; null if there is none, though it may have offsets. */
    public @Nullable StoredConsumerGroup consumerGroup(String groupId) {
        StoredConsumerGroup group = entry(groupId).consumers();
        return group.epoch() > 0 ? group : null;
    }

    /** A streams group; null if there is none, though it may have offsets. */
    public @Nullable StoredStreamsGroup streamsGroup(String groupId) {
        StoredStreamsGroup group = entry(groupId).streams();
        return group.epoch() > 0 ? group : null;
    }

    /** A share group; null if there is none. */
    public @Nullable StoredShareGroup shareGroup(String groupId) {
        StoredShareGroup group = entry(groupId).shares();
        return group.isNothing() ? null : group;
    }

    /** The protocol of a group; null if there is no such group. */
    public @Nullable GroupKind kind(String groupId) {
        return entry(groupId).kind();
    }

    /** The number of members of a group of any protocol. */
    public int memberCount(String groupId) {
        GroupEntry entry = entry(groupId);
        return (entry.group() == null ? 0 : entry.group().members().size())
                + entry.consumers().members().size() + entry.streams().members().size()
                + entry.shares().members().size();
    }

    /** Whether a member has an epoch instead of a generation: it uses the consumer or the streams protocol. */
    public boolean hasMemberEpoch(String groupId, String memberId) {
        GroupEntry entry = entry(groupId);
        ConsumerMember consumer = entry.consumers().members().get(memberId);
        return consumer == null ? entry.streams().hasMember(memberId) : consumer.classic() == null;
    }

    /** Returns the records that delete a group of any protocol, without its offsets; none if it does not exist. */
    public List<GroupRecord> tombstones(String groupId) {
        GroupEntry entry = entry(groupId);
        if (!entry.consumers().isNothing())
            return entry.consumers().tombstones(groupId);
        if (!entry.streams().isNothing())
            return entry.streams().tombstones(groupId);
        if (!entry.shares().isNothing())
            return entry.shares().tombstones(groupId);
        return entry.group() == null ? List.of() : List.of(new GroupRecord.GroupDeleted(groupId));
    }

    /** The committed offsets of a group. */
    public OffsetTable offsets(String groupId) {
        return entry(groupId).offsets();
    }

    /**
     * The pending offsets of open transactions, for each partition in the order in which they were written; no list is
     * empty.
     */
    public NavigableMap<TopicPartition, PVector<PendingOffset>> pendingOffsets(String groupId) {
        return entry(groupId).pendingOffsets();
    }

    private GroupEntry entry(String groupId) {
        return groupId.equals(latestId) ? latest
                : Objects.requireNonNullElse(groups.get(groupId), GroupEntry.NOTHING);
    }

    private PSortedMap<String, GroupEntry> all() {
        return latest.isNothing() ? groups.minus(latestId) : groups.plus(latestId, latest);
    }

    GroupsState with(GroupRecord record) {
        GroupEntry before = entry(record.groupId());
        GroupEntry after = switch (record) {
            case GroupRecord.OffsetCommitted committed ->
                before.committed(committed.partition(), committed.offset());
            case GroupRecord.OffsetDeleted deleted -> before.withoutOffset(deleted.partition());
            case GroupRecord.GroupStored stored -> before.withGroup(stored.group());
            case GroupRecord.GroupDeleted _ -> before.withGroup(null);
            case ConsumerGroupRecord ofConsumers -> before.with(ofConsumers);
            case StreamsGroupRecord ofStreams -> before.with(ofStreams);
            case ShareGroupRecord ofShares -> before.with(ofShares);
        };
        return with(record.groupId(), after, written,
                GroupSizes.affectedBy(record, after) - GroupSizes.affectedBy(record, before));
    }

    /** Applies a record of an open transaction: an offset stays pending until the end; no other type is written so. */
    GroupsState with(long producerId, GroupRecord record) {
        if (!(record instanceof GroupRecord.OffsetCommitted committed))
            return with(record);
        OffsetKey key = new OffsetKey(committed.groupId(), committed.partition());
        PendingOffset pending = new PendingOffset(producerId, committed.offset());
        return with(key.groupId(), entry(key.groupId()).written(key.partition(), pending),
                written.plus(producerId, written.getOrDefault(producerId, OffsetKey.NONE).plus(key)), 0);
    }

    /** Applies the end of a producer's transaction. */
    GroupsState endTransaction(long producerId, boolean isCommit) {
        GroupsState state = this;
        for (OffsetKey key : written.getOrDefault(producerId, OffsetKey.NONE))
            state = state.with(key.groupId(),
                    state.entry(key.groupId()).endTransaction(key.partition(), producerId, isCommit),
                    written.minus(producerId), 0);
        return state;
    }

    private GroupsState with(String groupId, GroupEntry after, PMap<Long, PSortedSet<OffsetKey>> nowWritten,
            long addedGroupBytes) {
        GroupEntry before = entry(groupId);
        long idBytes = TextSize.of(groupId);
        return new GroupsState(groupId.equals(latestId) ? groups : all(), groupId, after, nowWritten,
                new Sizes(sizes.offsetBytes() + after.offsetBytes(idBytes) - before.offsetBytes(idBytes),
                        sizes.pendingBytes() + after.pendingBytes() - before.pendingBytes(),
                        sizes.groupBytes() + addedGroupBytes));
    }

    /**
     * Lists the groups of one of the newer kinds.
     *
     * @param group finds a group of that kind by its id
     */
    public <G> List<ListedGroup> list(GroupKind kind, BiFunction<GroupsState, String, @Nullable G> group,
            Function<G, String> state) {
        List<ListedGroup> listed = new ArrayList<>();
        for (String groupId : groupIds(kind)) {
            G found = group.apply(this, groupId);
            if (found != null)
                listed.add(new ListedGroup().setGroupId(groupId).setProtocolType(kind.label())
                        .setGroupType(kind.label()).setGroupState(state.apply(found)));
        }
        return listed;
    }
}

package io.tidemark.broker.group.offset;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Where one image wants the offsets of deleted and undeleted topics. The log stores offsets by topic name, and the name
 * of a deleted topic is free. So its offsets move to {@code ~TOPICID}, which no topic can be named, and from there to
 * the name under which it is undeleted. Requests see them in their places before {@link KeptOffsetMoves} has moved them.
 *
 * @param deletedByName the topics to which offsets without a topic id belong
 */
public record OffsetPlaces(ClusterImage image, Map<String, Uuid> deletedByName) {
    private static final String HIDDEN = "~";

    /** @param to null if the topic is purged */
    private record OffsetMove(TopicPartition from, @Nullable TopicPartition to, CommittedOffset offset) {}

    public OffsetPlaces(ClusterImage image) {
        this(image, Map.of());
    }

    /** Returns the ids of the deleted topics whose offsets a coordinator stores. Lazy; takes time with all offsets. */
    public static Stream<Uuid> hiddenTopics(GroupsState state) {
        return state.groupIds().stream()
                .flatMap(id -> StreamSupport
                        .stream(state.offsets(id).ofTopics(OffsetPlaces::isHidden).spliterator(), false))
                .map(each -> each.getValue().topicId());
    }

    static boolean isHidden(String topic) {
        return topic.startsWith(HIDDEN);
    }

    /** Whether offsets under a name may belong elsewhere. */
    private boolean mayMove(String topic) {
        return isHidden(topic) || !image.deletions().formerlyNamed(topic).isEmpty();
    }

    /** Returns a group's offsets as they are after all moves. */
    public OffsetTable view(String groupId, OffsetTable stored) {
        if (image.deletions().histories().isEmpty())
            return stored;
        OffsetTable view = stored;
        for (GroupRecord each : moves(groupId, stored, this::mayMove, _ -> false)) {
            if (each instanceof GroupRecord.OffsetCommitted moved)
                view = view.plus(moved.partition(), moved.offset());
            else if (each instanceof GroupRecord.OffsetDeleted left)
                view = view.minus(left.partition());
        }
        return view;
    }

    /** Returns the partitions to which a group's pending offsets move if their transactions commit. */
    Set<TopicPartition> pendingTargets(String groupId, GroupsState state) {
        Set<TopicPartition> targets = new HashSet<>();
        state.pendingOffsets(groupId).forEach((partition, pending) -> pending.forEach(each -> {
            OffsetMove move = mayMove(partition.topic()) ? moveOf(partition, each.offset()) : null;
            if (move != null && move.to() != null)
                targets.add(move.to());
        }));
        return targets;
    }

    /** Returns the records that put away the offsets of other topics which a commit would overwrite. */
    List<GroupRecord> displacedBy(List<GroupRecord.OffsetCommitted> commits, GroupsState state) {
        if (image.deletions().histories().isEmpty())
            return List.of();
        for (GroupRecord.OffsetCommitted each : commits) {
            OffsetTable stored = state.offsets(each.groupId());
            CommittedOffset before = mayMove(each.partition().topic()) ? stored.get(each.partition()) : null;
            if (before != null && moveOf(each.partition(), before) != null)
                return moves(each.groupId(), stored, this::mayMove,
                        state.pendingOffsets(each.groupId())::containsKey);
        }
        return List.of();
    }

    /**
     * Returns the records that move a group's offsets. The tombstones come last, so that a crash loses no offset.
     *
     * @param isWanted the names to look at
     * @param isPending whether a partition has an offset in an open transaction, which any record for it would drop
     */
    List<GroupRecord> moves(String groupId, OffsetTable stored, Predicate<String> isWanted,
            Predicate<TopicPartition> isPending) {
        List<OffsetMove> moves = new ArrayList<>();
        OffsetTable staying = stored;
        for (Map.Entry<TopicPartition, CommittedOffset> each : stored.ofTopics(isWanted)) {
            OffsetMove move = moveOf(each.getKey(), each.getValue());
            if (move != null && (move.to() == null || !isPending.test(move.to())
                    || !replaces(move, stored.get(move.to())))) {
                moves.add(move);
                staying = staying.minus(move.from());
            }
        }
        List<GroupRecord> records = new ArrayList<>();
        for (OffsetMove each : moves) {
            TopicPartition to = each.to();
            if (to != null && replaces(each, staying.get(to))) {
                records.add(new GroupRecord.OffsetCommitted(groupId, to, each.offset()));
                staying = staying.plus(to, each.offset());
            }
        }
        for (OffsetMove each : moves) {
            if (!staying.containsKey(each.from()) && !isPending.test(each.from()))
                records.add(new GroupRecord.OffsetDeleted(groupId, each.from()));
        }
        return records;
    }

    /** An offset in the undeleted topic's own place may have been committed since, or have been moved there earlier. */
    private static boolean replaces(OffsetMove move, @Nullable CommittedOffset present) {
        if (present == null || !present.topicId().equals(move.offset().topicId()))
            return true;
        return !isHidden(move.from().topic()) && !present.equals(move.offset())
                && (isHidden(Objects.requireNonNull(move.to()).topic())
                        || present.commitTimestampMs() <= move.offset().commitTimestampMs());
    }

    private @Nullable OffsetMove moveOf(TopicPartition from, CommittedOffset offset) {
        Uuid id = offset.topicId().equals(Uuid.ZERO_UUID) ? deletedByName.get(from.topic())
                : offset.topicId();
        if (id == null || (image.deletions().history(id) == null && !isHidden(from.topic())))
            return null;
        if (image.deletions().isPurged(id))
            return new OffsetMove(from, null, offset);
        TopicImage undeleted = image.topics().topic(id);
        String name = undeleted == null ? HIDDEN + id : undeleted.name();
        // The format with an expiration time has no room for the topic id.
        return name.equals(from.topic()) ? null
                : new OffsetMove(from, new TopicPartition(name, from.partition()),
                        new CommittedOffset(offset.offset(), offset.leaderEpoch(), offset.metadata(),
                                offset.commitTimestampMs(),
                                CommittedOffset.NO_TIMESTAMP, id, offset.lastCopiedOffset()));
    }
}

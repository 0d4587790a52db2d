package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupRecord.OffsetCommitted;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Lets groups begin at offset 0 in the partitions that are added to their topics, and in new topics. A consumer learns
 * of those minutes after the producers may have, and with {@code auto.offset.reset=latest} would skip what they have written.
 *
 * <p>A pass over the groups commits that offset for each group with offsets in the topic. Until the pass is committed,
 * OffsetFetch answers as if it were. A group without an offset there may never commit, and would read a stored offset 0
 * again after each restart. So it only gets that answer, while the addition is recent, and if it had members at the time.
 * What they subscribed to then does not count, since a client that resolves a pattern itself names the topic only later.
 */
public final class NewPartitionOffsets {
    static final long RETRY_MS = 1_000;

    /** The most groups in {@link #unstored}. */
    private static final int MAX_UNSTORED = 10_000;

    private enum AdditionTimer {
        NEXT_SLICE, FORGET
    }

    /** The times of the first and the last addition that apply to a group. */
    private record AdditionSpan(long firstMs, long lastMs) {
        AdditionSpan with(AdditionSpan other) {
            return new AdditionSpan(Math.min(firstMs, other.firstMs), Math.max(lastMs, other.lastMs));
        }

        boolean contains(AddedPartitions added) {
            return added.atMs() >= firstMs && added.atMs() <= lastMs;
        }
    }

    private final GroupMembers members;
    private final GroupBudgets budgets;
    private final Supplier<ClusterImage> images;

    /** The additions of the running pass, of the next one, and of those that have ended. */
    private List<AddedPartitions> running = List.of();
    private final List<AddedPartitions> waiting = new ArrayList<>();
    private List<AddedPartitions> passed = List.of();

    /** The group at which the next slice begins. */
    private String next = "";

    /** The groups that begin at 0 without a stored offset, by their ids. */
    private final Map<String, AdditionSpan> unstored = new HashMap<>();

    NewPartitionOffsets(GroupMembers members, GroupBudgets budgets, Supplier<ClusterImage> images) {
        this.members = members;
        this.budgets = budgets;
        this.images = images;
    }

    /** Takes over recent additions before the coordinator begins, since its predecessor may not have stored them. */
    public void inherit(List<AddedPartitions> recent) {
        waiting.addAll(recent);
    }

    /** Starts a pass, or queues the additions for the next one. */
    public void add(List<AddedPartitions> added, CoordinatorStep<GroupsState, GroupRecord> step) {
        waiting.addAll(added);
        begin(step);
    }

    /** Starts a pass if additions wait and none is running. */
    void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        if (step.newest().groupIds().isEmpty())
            waiting.clear();
        if (!running.isEmpty() || waiting.isEmpty())
            return;
        running = List.copyOf(waiting);
        waiting.clear();
        next = "";
        step.setSliceTimer(AdditionTimer.NEXT_SLICE, 0);
    }

    /** Returns the test of whether a group begins at 0 in a partition in which it has no offset. For one request. */
    Predicate<TopicPartition> beginsAtZero(String groupId, GroupsState state) {
        AdditionSpan span = unstored.get(groupId);
        if (running.isEmpty() && span == null)
            return _ -> false;
        Map<String, List<AddedPartitions>> byTopic = Stream
                .of(running.stream(), waiting.stream(),
                        passed.stream().filter(each -> span != null && span.contains(each)))
                .flatMap(each -> each).collect(Collectors.groupingBy(AddedPartitions::topic));
        return partition -> byTopic.getOrDefault(partition.topic(), List.of()).stream()
                .anyMatch(each -> each.contains(partition) && exists(each)
                        && (members.isSubscribed(groupId, each.topic())
                                || (!each.isNewTopic() && lastCommit(groupId, each, state).isPresent())));
    }

    /** Handles the timers of this class; returns false for any other timer. */
    boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!(name instanceof AdditionTimer timer))
            return false;
        switch (timer) {
            case NEXT_SLICE -> runSlice(step);
            case FORGET -> forget(step);
        }
        return true;
    }

    private void runSlice(CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupsState state = step.newest();
        List<AddedPartitions> existing = running.stream().filter(each -> !each.isNewTopic() && exists(each))
                .toList();
        AdditionSpan span = running.stream().map(NewPartitionOffsets::spanOf).reduce(AdditionSpan::with)
                .orElseThrow();
        List<GroupRecord> records = new ArrayList<>();
        String groupId = state.groupIds().ceiling(next);
        for (int seen = 0; groupId != null
                && seen + records.size() < ObsoleteOffsets.PER_SLICE; groupId = state.groupIds()
                        .higher(groupId)) {
            if (members.isInUse(groupId))
                remember(groupId, span);
            for (AddedPartitions added : existing)
                records.addAll(initialize(groupId, added, state));
            seen += existing.size() * (1 + state.offsets(groupId).size()) + 1;
        }
        String rest = groupId;
        if (records.isEmpty())
            continueAt(rest, step);
        else
            step.appendInParts(records, (error, later) -> {
                if (error == Errors.NONE)
                    continueAt(rest, later);
                else
                    later.setSliceTimer(AdditionTimer.NEXT_SLICE, RETRY_MS);
            });
    }

    private void continueAt(@Nullable String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (groupId != null) {
            next = groupId;
            step.setSliceTimer(AdditionTimer.NEXT_SLICE, RecordExpiry.PAUSE_MS);
            return;
        }
        passed = Stream.concat(passed.stream(), running.stream()).toList();
        running = List.of();
        forget(step);
        begin(step);
    }

    /** Returns the offsets to store for a group, and remembers it if the budget refuses some. */
    private List<OffsetCommitted> initialize(String groupId, AddedPartitions added, GroupsState state) {
        Optional<CommittedOffset> last = lastCommit(groupId, added, state);
        if (last.isEmpty())
            return List.of();
        // With the times of the group's own commit, it expires together with the others.
        CommittedOffset zero = new CommittedOffset(0, CommittedOffset.NO_LEADER_EPOCH, "",
                last.get().commitTimestampMs(), last.get().expireTimestampMs(), last.get().topicId(),
                CommittedOffset.NOT_ON_COPY);
        // An offset after a pending one would override it.
        List<OffsetCommitted> missing = added.partitions()
                .filter(each -> !state.offsets(groupId).containsKey(each)
                        && !state.pendingOffsets(groupId).containsKey(each))
                .map(each -> new OffsetCommitted(groupId, each, zero)).toList();
        List<OffsetCommitted> admitted = new OffsetAdmission(budgets, state, groupId, missing).admitted();
        if (admitted.size() < missing.size())
            remember(groupId, spanOf(added));
        return admitted;
    }

    private static AdditionSpan spanOf(AddedPartitions added) {
        return new AdditionSpan(added.atMs(), added.atMs());
    }

    private void remember(String groupId, AdditionSpan span) {
        if (unstored.size() < MAX_UNSTORED || unstored.containsKey(groupId))
            unstored.merge(groupId, span, AdditionSpan::with);
    }

    private void forget(CoordinatorStep<GroupsState, GroupRecord> step) {
        unstored.values().removeIf(each -> step.wallMs() - each.lastMs() >= AddedPartitions.RECENT_MS);
        passed = unstored.isEmpty() && running.isEmpty() ? List.of()
                : AddedPartitions.recent(passed, step.wallMs());
        if (!unstored.isEmpty())
            step.setTimer(AdditionTimer.FORGET, AddedPartitions.RECENT_MS);
    }

    private boolean exists(AddedPartitions added) {
        TopicImage topic = images.get().topics().topic(added.topic());
        return topic != null && topic.id().equals(added.topicId());
    }

    /** Returns the group's latest commit in the topic; those in a deleted topic of that name do not count. */
    private static Optional<CommittedOffset> lastCommit(String groupId, AddedPartitions added,
            GroupsState state) {
        return StreamSupport
                .stream(state.offsets(groupId).ofTopics(added.topic()::equals).spliterator(), false)
                .map(Map.Entry::getValue)
                .filter(each -> each.topicId().equals(added.topicId())
                        || each.topicId().equals(Uuid.ZERO_UUID))
                .max(Comparator.comparingLong(CommittedOffset::commitTimestampMs));
    }
}

package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareGroupRecord.StatesChanged;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes the states of the partitions that a group subscribes to, before a member gets them, and deletes those of
 * topics that do not exist any more. What the log says comes first: a state that may exist is in it.
 */
final class PartitionStates {
    /** The pause after a request that has failed, and before the next check for obsolete states. */
    static final int RETRY_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionStates.class);

    private final MetadataCache metadata;
    private final StateJobs jobs;

    /** The monotonic time from which on a group whose request has failed may send the next one. */
    private final Map<String, Long> pausedUntilMs = new HashMap<>();

    PartitionStates(MetadataCache metadata, StateJobs jobs) {
        this.metadata = metadata;
        this.jobs = jobs;
    }

    // ---- initialization

    /** Returns the partitions whose states must be initialized now; none while another request is under way. */
    PartitionSet missing(String groupId, StoredShareGroup group, long nowMs) {
        if (jobs.isRunning(groupId) || isPaused(groupId, nowMs))
            return PartitionSet.EMPTY;
        TopicsImage topics = metadata.get().topics();
        Set<Uuid> subscribed = new HashSet<>();
        group.members().values()
                .forEach(each -> subscribed.addAll(ShareRebalance.ids(each.topics(), topics)));
        // Those come back after their states are deleted.
        subscribed.removeAll(group.states().deleting());
        return partitions(subscribed, topics).minus(group.states().initialized());
    }

    /** Whether a request has failed, and must be repeated later. */
    boolean isPaused(String groupId, long nowMs) {
        return pausedUntilMs.getOrDefault(groupId, Long.MIN_VALUE) > nowMs;
    }

    /** Returns all partitions of some topics; none of those that do not exist. */
    private static PartitionSet partitions(Set<Uuid> topicIds, TopicsImage topics) {
        Map<Uuid, List<Integer>> partitions = new HashMap<>();
        for (Uuid each : topicIds) {
            TopicImage topic = topics.topic(each);
            if (topic != null)
                partitions.put(each, IntStream.range(0, topic.partitions().size()).boxed().toList());
        }
        return PartitionSet.of(partitions);
    }

    /**
     * Adds the record that must precede the initialization of states, and returns the request for it.
     *
     * @param change begins an epoch of the group, so that no earlier request for the same partitions had it
     */
    ShareStateRequest initialize(ShareGroupChange change, PartitionSet partitions) {
        String groupId = change.groupId();
        StoredStates before = change.group().states();
        StoredStates after = before.initializing(partitions, names(partitions.topicIds()));
        if (!after.equals(before))
            change.add(new StatesChanged(groupId, after));
        // Partitions that were added to a topic are read from their first record, or those written before now were lost.
        ShareStateRequest request = ShareStateRequest.initialize(groupId, partitions, change.group().epoch(),
                each -> before.initialized().topicIds().contains(each.topicId()) ? 0 : ShareState.UNDECIDED);
        jobs.begin(request, (failed, step) -> onInitialized(groupId, partitions, failed, step), _ -> {});
        return request;
    }

    Map<Uuid, String> names(Set<Uuid> topicIds) {
        Map<Uuid, String> names = new HashMap<>();
        for (Uuid each : topicIds) {
            TopicImage topic = metadata.get().topics().topic(each);
            if (topic != null)
                names.put(each, topic.name());
        }
        return names;
    }

    /**
     * A topic counts as initialized with all its partitions at once: those that follow are known to be new ones, which
     * begin at another offset. A state with a later epoch is that of a deleted group with the same name: it was written
     * after the deletion, and is deleted now.
     */
    private void onInitialized(String groupId, PartitionSet partitions, Map<SharePartitionId, Errors> failed,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        pauseAfter(groupId, failed, step);
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group == null)
            return;
        StoredStates before = group.states();
        Set<Uuid> obsolete = topicIds(failed, Errors.FENCED_STATE_EPOCH);
        obsolete.removeAll(before.initialized().topicIds());
        StoredStates after = before.initialized(partitions.without(topicIds(failed))).deleting(obsolete);
        if (!after.equals(before))
            // After an error the next heartbeat begins again.
            step.append(List.of(new StatesChanged(groupId, after)), (_, _) -> {});
    }

    private static Set<Uuid> topicIds(Map<SharePartitionId, Errors> failed, Errors error) {
        return failed.entrySet().stream().filter(each -> each.getValue() == error)
                .map(each -> each.getKey().topicId()).collect(Collectors.toCollection(HashSet::new));
    }

    static Set<Uuid> topicIds(Map<SharePartitionId, Errors> failed) {
        return failed.keySet().stream().map(SharePartitionId::topicId).collect(Collectors.toSet());
    }

    private void pauseAfter(String groupId, Map<SharePartitionId, Errors> failed,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (failed.isEmpty()) {
            pausedUntilMs.remove(groupId);
            return;
        }
        Map.Entry<SharePartitionId, Errors> one = failed.entrySet().iterator().next();
        LOG.warn("Failed to write the state of {} partitions, including {}: {}", failed.size(),
                one.getKey(), one.getValue());
        pausedUntilMs.put(groupId, step.nowMs() + RETRY_MS);
    }

    // ---- deletion

    /**
     * Deletes the states of topics that do not exist any more, and those whose deletion was not completed. The metadata
     * of a coordinator is never older than its log, so a topic that is neither there nor kept is gone for good.
     * The exception is recovered metadata, until an operator confirms it.
     */
    void cleanUp(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group == null || jobs.isRunning(groupId))
            return;
        StoredStates states = group.states();
        ClusterImage image = metadata.get();
        Set<Uuid> obsolete = new HashSet<>(states.all().topicIds());
        obsolete.removeIf(each -> image.topics().topic(each) != null || image.deletions().isKept(each)
                || QuorumRecovery.isUnconfirmed(image));
        obsolete.addAll(states.deleting());
        if (obsolete.isEmpty())
            return;
        ShareStateRequest request = ShareStateRequest.delete(groupId, stored(group, obsolete));
        jobs.begin(request, (failed, later) -> {
            pauseAfter(groupId, failed, later);
            obsolete.removeAll(topicIds(failed));
            deleted(groupId, obsolete, later);
        }, _ -> {});
        jobs.send(request, Errors.NONE);
    }

    /** Returns the partitions of some topics that may have a state. */
    PartitionSet stored(StoredShareGroup group, Set<Uuid> topicIds) {
        StoredStates known = group.states();
        return known.all().plus(partitions(known.deleting(), metadata.get().topics())).ofTopics(topicIds);
    }

    /** Notes that the states of some topics are deleted. */
    private static void deleted(String groupId, Set<Uuid> topicIds,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group != null && !topicIds.isEmpty())
            step.append(List.of(new StatesChanged(groupId, group.states().deleted(topicIds))),
                    (_, _) -> {});
    }

    /** Forgets a group that has no members. */
    void forget(String groupId) {
        pausedUntilMs.remove(groupId);
    }
}

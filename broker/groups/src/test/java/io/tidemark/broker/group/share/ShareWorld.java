package io.tidemark.broker.group.share;

import static io.tidemark.broker.group.member.TestTopics.id;

import io.tidemark.broker.group.GroupSimulation;
import io.tidemark.broker.group.SteppedGroups;
import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.sim.SeededRandomness;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of a share group, with a slow store of states, and topics that come, grow and go. In the end each partition
 * must have a member.
 */
final class ShareWorld extends GroupSimulation<PartitionSet, ModelSharer> {
    private static final int MAX_PARTITIONS = 12;
    private static final List<String> TOPICS = List.of("a", "b", "c", "d");

    private final MemoryShareStates states = new MemoryShareStates();
    private final Set<String> deletedTopics = new HashSet<>();

    /** The offsets that members have reached; they must not be taken back. */
    private final Map<SharePartitionId, Long> progress = new HashMap<>();
    private int assignments;

    ShareWorld(long seed) {
        super(new SeededRandomness(seed), new MetadataCache(NodeConfigs.of(), null));
        coordinator().storeStates(request -> store().accept(request));
        TestTopics.createPartitions(metadata(), "a", 0, 1 + random().nextInt(6));
        int count = 1 + random().nextInt(6);
        for (int i = 0; i < count; i++)
            add(new ModelSharer(this, "m" + i, subscription()));
    }

    private StateCalls store() {
        return new StateCalls(new DelayedShareStates(states, coordinator(), random(), this::deleted),
                (request, failed) -> coordinator().later(() -> {
                    SteppedGroups present = coordinator().present();
                    if (present != null)
                        present.machine()
                                .step(step -> present.groups().shares().onResult(request, failed, step));
                }));
    }

    private Set<String> subscription() {
        Set<String> topics = new HashSet<>(TOPICS);
        topics.removeIf(_ -> random().oneIn(3));
        topics.add("a");
        return topics;
    }

    /** How often a member got a partition. */
    @Override
    public int assignments() {
        return assignments;
    }

    // ---- faults

    @Override
    protected void injectChange(ModelSharer one) {
        switch (random().nextInt(3)) {
            case 0 -> one.subscribe(subscription());
            case 1 -> changeTopic(TOPICS.get(random().nextInt(TOPICS.size())));
            default -> coordinator().<Errors>ask((groups, callback, step) -> groups
                    .deleteGroup(ShareGroupsFixture.GROUP, callback, step));
        }
    }

    /** Creates a topic, adds a partition to it, or deletes it for ever. */
    private void changeTopic(String name) {
        TopicImage topic = metadata().get().topics().topic(name);
        int partitions = topic == null ? 0 : topic.partitions().size();
        if (topic != null && !name.equals("a") && random().oneIn(4)) {
            TestTopics.delete(metadata(), name);
            deletedTopics.add(name);
            SteppedGroups present = coordinator().present();
            if (present != null)
                present.machine().step(step -> present.groups().shares().cleanUp(step));
        } else if (!deletedTopics.contains(name) && partitions < MAX_PARTITIONS) {
            TestTopics.createPartitions(metadata(), name, partitions, partitions + 1);
        }
    }

    // ---- requests

    /** Sends a heartbeat. It and its response may be lost, delayed or repeated. */
    void send(ShareGroupHeartbeatRequestData request, Consumer<ShareGroupHeartbeatResponseData> onResponse) {
        coordinator().send((groups, callback, step) -> groups.shares().heartbeat(
                new ShareHeartbeat(ShareGroupsFixture.CLIENT, request.duplicate(), response -> {
                    PartitionSet given = ShareGroupsFixture.assigned(response);
                    if (given != null)
                        given.forEach(this::read);
                    callback.accept(response);
                }), step), new ShareGroupHeartbeatResponseData().setErrorCode(Errors.NOT_COORDINATOR.code()),
                onResponse);
    }

    // ---- invariants

    /** A partition is given out: fails if it has no state, or has lost what members have read before. */
    private void read(Uuid topicId, int number) {
        assignments++;
        if (metadata().get().topics().topic(topicId) == null)
            return;
        SharePartitionId partition = new SharePartitionId(ShareGroupsFixture.GROUP, topicId, number);
        if (!states.partitions().contains(partition))
            throw new AssertionError(partition + " is given out, and has no state");
        states.read(partition, 0, result -> {
            if (!(result instanceof ReadResult.Found(ShareState state)))
                throw new AssertionError(partition + ": " + result);
            long next = Math.max(0, state.startOffset()) + 1;
            if (progress.merge(partition, next, Math::max) > next)
                throw new AssertionError(partition + " was read up to " + progress.get(partition)
                        + ", and now begins at " + state);
            states.write(partition, new StateUpdate(state.stateEpoch(), 0, next, 0, List.of()), _ -> {});
        });
    }

    /** A state is deleted: fails if the group still needs it. */
    private void deleted(SharePartitionId partition) {
        SteppedGroups present = coordinator().present();
        if (present != null && metadata().get().topics().topic(partition.topicId()) != null
                && known(present).initialized().contains(partition.topicId(),
                        partition.partition()))
            throw new AssertionError(partition + " is in use, and its state is deleted");
        progress.remove(partition);
    }

    private static StoredStates known(SteppedGroups present) {
        StoredShareGroup group = present.machine().committed().shareGroup(ShareGroupsFixture.GROUP);
        return group == null ? StoredStates.NONE : group.states();
    }

    /** The members of a share group may share everything. */
    @Override
    protected Set<?> exclusive(PartitionSet owned) {
        return Set.of();
    }

    @Override
    protected @Nullable Roster group(GroupsState newest) {
        return null;
    }

    @Override
    protected void requireRest() {
        SteppedGroups present = Objects.requireNonNull(coordinator().present());
        Map<Uuid, List<Integer>> expected = new HashMap<>();
        for (ModelSharer member : living()) {
            for (String name : member.topics()) {
                TopicImage topic = metadata().get().topics().topic(name);
                if (topic != null)
                    expected.put(id(name), IntStream.range(0, topic.partitions().size()).boxed().toList());
            }
        }
        PartitionSet owned = living().stream().map(ModelSharer::owned).reduce(PartitionSet.EMPTY,
                PartitionSet::plus);
        if (!owned.equals(PartitionSet.of(expected)))
            throw new AssertionError("members have " + owned + " instead of " + PartitionSet.of(expected)
                    + " of " + known(present));
        requireStates(present, owned);
    }

    /**
     * Nothing is left to do with the states, and none of a deleted topic is known. An initialization that has failed
     * waits until a member subscribes to the topic again.
     */
    private void requireStates(SteppedGroups present, PartitionSet owned) {
        StoredStates known = known(present);
        if (!known.initializing().and(owned).isEmpty() || !known.deleting().isEmpty())
            throw new AssertionError("the group has not come to rest: " + known);
        known.initialized().forEach((topicId, number) -> {
            SharePartitionId partition = new SharePartitionId(ShareGroupsFixture.GROUP, topicId, number);
            if (metadata().get().topics().topic(topicId) == null || !states.partitions().contains(partition))
                throw new AssertionError(partition + " has no state any more");
        });
    }
}

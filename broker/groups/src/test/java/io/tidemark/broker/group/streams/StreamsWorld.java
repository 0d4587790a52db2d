package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.GroupSimulation;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of a streams group: processes with several members, internal topics that are created late, and an input
 * that grows. In the end each task must be active once, and have its standby copies in other processes.
 */
final class StreamsWorld extends GroupSimulation<Tasks, ModelStreamThread> {
    private static final int MAX_PARTITIONS = 12;

    private final int standbys;
    private final boolean hasEmptyStore;
    private final int repartitions;
    private int partitions;
    private @Nullable StoredStreamsGroup checked;

    StreamsWorld(long seed) {
        this(new SeededRandomness(seed), (int) (seed % 3), seed % 4 == 1);
    }

    private StreamsWorld(SeededRandomness random, int standbys, boolean hasEmptyStore) {
        super(random, new MetadataCache(NodeConfigs.of("group.streams.num.standby.replicas=" + standbys,
                "group.streams.initial.rebalance.delay.ms=" + random.nextInt(2) * 3_000), null));
        this.standbys = standbys;
        this.hasEmptyStore = hasEmptyStore;
        repartitions = random.nextInt(5);
        partitions = 1 + random.nextInt(6);
        TestTopics.createPartitions(metadata(), "a", 0, partitions);
        int processes = 1 + random.nextInt(4);
        for (int process = 0; process < processes; process++) {
            int count = 1 + random.nextInt(3);
            for (int i = 0; i < count; i++)
                add(new ModelStreamThread(this, "p" + process + "t" + i, "p" + process, random.oneIn(4)));
        }
    }

    /** Whether a store is empty, so that members never know the lag of a warm-up. */
    boolean hasEmptyStore() {
        return hasEmptyStore;
    }

    Topology topology() {
        return StreamsRequests.topology(repartitions);
    }

    @Override
    protected void injectChange(ModelStreamThread one) {
        // Other topics cannot grow with it.
        if (repartitions > 0 && partitions < MAX_PARTITIONS)
            TestTopics.createPartitions(metadata(), "a", partitions, ++partitions);
    }

    void send(StreamsGroupHeartbeatRequestData request,
            Consumer<StreamsGroupHeartbeatResponseData> onResponse) {
        coordinator().<StreamsHeartbeat.Result>send(
                (groups, callback, step) -> groups.streams()
                        .heartbeat(new StreamsHeartbeat(new GroupClient("client", "/host", (short) 1),
                                request.duplicate(), callback), step),
                StreamsHeartbeat.Result.refused(Errors.NOT_COORDINATOR, null), result -> {
                    result.missing().forEach(each -> coordinator().later(() -> create(each)));
                    onResponse.accept(result.response());
                });
    }

    private void create(InternalTopic topic) {
        if (metadata().get().topics().topic(topic.name()) == null)
            TestTopics.createPartitions(metadata(), topic.name(), 0, topic.partitions());
    }

    // ---- invariants

    @Override
    protected @Nullable Roster group(GroupsState newest) {
        return newest.streamsGroup(StreamsRequests.GROUP);
    }

    @Override
    protected Set<TaskId> exclusive(Tasks owned) {
        return owned.roles().keySet().stream().filter(each -> owned.has(each, TaskRole.ACTIVE))
                .collect(Collectors.toSet());
    }

    /** Fails if a task has two active members, or two members of one process. */
    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged group is the same object.
    protected void requireOrder(GroupsState newest) {
        StoredStreamsGroup group = newest.streamsGroup(StreamsRequests.GROUP);
        if (group == null || group == checked)
            return;
        checked = group;
        group.holders().forEach((task, holders) -> {
            long active = holders.stream().filter(each -> group.tasks(each).isActive(task)).count();
            long processes = holders.stream().map(each -> group.members().get(each)).filter(Objects::nonNull)
                    .map(StreamsMember::processId).distinct().count();
            if (active > 1 || processes < holders.size())
                throw new AssertionError("task " + task + " is held by " + holders + " in " + group);
        });
    }

    @Override
    protected void requireRest() {
        List<ModelStreamThread> living = living();
        Map<TaskId, List<TaskRole>> roles = new HashMap<>();
        Map<TaskId, Set<String>> processes = new HashMap<>();
        living.forEach(each -> each.owned().roles().forEach((task, role) -> {
            roles.computeIfAbsent(task, _ -> new ArrayList<>()).add(role);
            processes.computeIfAbsent(task, _ -> new HashSet<>()).add(each.processId());
        }));
        long others = living.stream().map(ModelStreamThread::processId).distinct().count() - 1;
        int counting = repartitions == 0 ? partitions : repartitions;
        boolean isComplete = roles.size() == partitions + counting
                && roles.entrySet().stream().allMatch(each -> {
                    long copies = each.getKey().subtopologyId().equals("1") ? Math.min(standbys, others) : 0;
                    return each.getValue().stream().filter(TaskRole.ACTIVE::equals).count() == 1
                            && each.getValue().stream().filter(TaskRole.STANDBY::equals).count() == copies
                            && processes.getOrDefault(each.getKey(), Set.of()).size() == copies + 1;
                });
        LongSummaryStatistics active = living.stream()
                .mapToLong(each -> each.owned().roles().values().stream()
                        .filter(TaskRole.ACTIVE::equals).count())
                .summaryStatistics();
        isComplete &= active.getMax() - active.getMin() <= 1;
        if (!isComplete)
            throw new AssertionError("of " + partitions + " and " + counting + " tasks, with " + standbys
                    + " standbys, the members have " + new TreeMap<>(roles) + "; "
                    + coordinator().<DescribedGroup>ask((groups, callback, step) -> callback
                            .accept(groups.streams().describe(StreamsRequests.GROUP, step))));
    }
}

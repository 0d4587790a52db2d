package io.tidemark.testing.bench.offsets;

import io.tidemark.testing.bench.producers.StateLoad;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Creates many consumer groups, each with one member that has all partitions of a small topic. */
public final class MembersLoad implements StateLoad {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int SESSION_MS = 1_800_000;
    private static final PipelinedGroupCalls<ConsumerGroupHeartbeatResponseData> HEARTBEATS = new PipelinedGroupCalls<>(
            ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1,
            ConsumerGroupHeartbeatResponseData::errorCode);

    private final int groups;
    /** The next heartbeats of the sampled members. */
    private final List<ConsumerGroupHeartbeatRequestData> sample = new ArrayList<>();
    private @Nullable ExistingGroup existing;

    public MembersLoad(int groups) {
        this.groups = groups;
    }

    /** The members send no heartbeats, so their sessions must outlast the run. */
    @Override
    public String settings() {
        return "group.consumer.session.timeout.ms=" + SESSION_MS + "\ngroup.consumer.max.session.timeout.ms="
                + SESSION_MS;
    }

    @Override
    public void prepare(String bootstrapServers) throws Exception {
        CreatedTopics.create(bootstrapServers, List.of(TOPIC), PARTITIONS, 1);
        existing = new ExistingGroup(bootstrapServers);
    }

    @Override
    public Added add(RawKafkaClient node) throws Exception {
        long accepted = 0;
        for (int first = 0; first < groups; first += PipelinedGroupCalls.IN_FLIGHT) {
            List<ConsumerGroupHeartbeatRequestData> joins = IntStream
                    .range(first, Math.min(groups, first + PipelinedGroupCalls.IN_FLIGHT))
                    .mapToObj(MembersLoad::join).toList();
            List<ConsumerGroupHeartbeatResponseData> responses = HEARTBEATS.send(node, joins,
                    Errors.GROUP_MAX_SIZE_REACHED);
            for (int i = 0; i < responses.size(); i++) {
                if (HEARTBEATS.error(responses.get(i)) == Errors.NONE
                        && accepted++ % PipelinedGroupCalls.SAMPLE_INTERVAL == 0)
                    sample.add(
                            joins.get(i).setMemberEpoch(responses.get(i).memberEpoch()).setTopicPartitions(null));
            }
        }
        return new Added(accepted, groups - accepted);
    }

    private static ConsumerGroupHeartbeatRequestData join(int group) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(PipelinedGroupCalls.groupId(group))
                .setMemberId(new Uuid(1, group).toString())
                .setRebalanceTimeoutMs(SESSION_MS).setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
    }

    @Override
    public long list(RawKafkaClient node) throws Exception {
        return PipelinedGroupCalls.countGroups(node);
    }

    @Override
    public List<Operation> operationsWhenFull() {
        return List.of(new Operation("existing_group", Objects.requireNonNull(existing)::work));
    }

    /** A coordinator that had forgotten a member or its epoch would refuse the heartbeat. */
    @Override
    public void verify(RawKafkaClient node) throws Exception {
        for (ConsumerGroupHeartbeatRequestData heartbeat : sample)
            HEARTBEATS.send(node, List.of(heartbeat), Errors.NONE);
    }

    @Override
    public List<Operation> operationsAfterRestart(RawKafkaClient node) {
        return List.of(new Operation("restart_existing_group", Objects.requireNonNull(existing)::work));
    }
}

package io.tidemark.testing.bench.offsets;

import io.tidemark.testing.bench.producers.StateLoad;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Commits an offset in each partition of one topic for each of many groups. No two offsets of a partition are equal. */
public final class OffsetsLoad implements StateLoad {
    private static final String TOPIC = "orders";
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);
    private static final PipelinedGroupCalls<OffsetCommitResponseData> COMMITS = new PipelinedGroupCalls<>(
            ApiKeys.OFFSET_COMMIT, 8,
            response -> response.topics().getFirst().partitions().getFirst().errorCode());
    private static final PipelinedGroupCalls<OffsetFetchResponseData> FETCHES = new PipelinedGroupCalls<>(
            ApiKeys.OFFSET_FETCH, 8,
            response -> response.groups().getFirst().errorCode());
    private static final PipelinedGroupCalls<DeleteTopicsResponseData> DELETIONS = new PipelinedGroupCalls<>(
            ApiKeys.DELETE_TOPICS, 5,
            response -> response.responses().iterator().next().errorCode());

    private final int groups;
    private final int partitions;
    private final List<Integer> sample = new ArrayList<>();
    private @Nullable ExistingGroup existing;
    private int metricsPort;

    public OffsetsLoad(int groups, int partitions) {
        this.groups = groups;
        this.partitions = partitions;
    }

    @Override
    public String settings() throws IOException {
        metricsPort = FreePorts.take(1).getFirst();
        return "metrics.listener=127.0.0.1:" + metricsPort;
    }

    @Override
    public void prepare(String bootstrapServers) throws Exception {
        CreatedTopics.create(bootstrapServers, List.of(TOPIC), partitions, 1);
        existing = new ExistingGroup(bootstrapServers);
    }

    @Override
    public Added add(RawKafkaClient node) throws Exception {
        long accepted = 0;
        for (int first = 0; first < groups; first += PipelinedGroupCalls.IN_FLIGHT) {
            List<OffsetCommitResponseData> responses = COMMITS.send(node,
                    IntStream.range(first, Math.min(groups, first + PipelinedGroupCalls.IN_FLIGHT))
                            .mapToObj(this::commit).toList(),
                    Errors.INVALID_COMMIT_OFFSET_SIZE);
            for (int i = 0; i < responses.size(); i++) {
                if (COMMITS.error(responses.get(i)) == Errors.NONE
                        && accepted++ % PipelinedGroupCalls.SAMPLE_INTERVAL == 0)
                    sample.add(first + i);
            }
        }
        return new Added(accepted * partitions, (groups - accepted) * partitions);
    }

    private OffsetCommitRequestData commit(int group) {
        return new OffsetCommitRequestData().setGroupId(PipelinedGroupCalls.groupId(group))
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(TOPIC)
                        .setPartitions(IntStream.range(0, partitions)
                                .mapToObj(each -> new OffsetCommitRequestPartition().setPartitionIndex(each)
                                        .setCommittedOffset((long) group + each))
                                .toList())));
    }

    @Override
    public long list(RawKafkaClient node) throws Exception {
        return PipelinedGroupCalls.countGroups(node);
    }

    @Override
    public List<Operation> operationsWhenFull() {
        return List.of(new Operation("existing_group", Objects.requireNonNull(existing)::work),
                new Operation("scrape", this::scrape));
    }

    private void scrape() throws IOException {
        try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL()
                .openStream()) {
            page.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public void verify(RawKafkaClient node) throws Exception {
        for (int group : sample) {
            List<OffsetFetchResponsePartitions> found = fetch(node, group);
            if (found.size() != partitions || found.stream()
                    .anyMatch(each -> each.committedOffset() != (long) group + each.partitionIndex()))
                throw new AssertionError(PipelinedGroupCalls.groupId(group) + " has other offsets: " + found);
        }
    }

    private static List<OffsetFetchResponsePartitions> fetch(RawKafkaClient node, int group)
            throws Exception {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroups(List
                .of(new OffsetFetchRequestGroup().setGroupId(PipelinedGroupCalls.groupId(group))
                        .setTopics(null)));
        return FETCHES.send(node, List.of(request), Errors.NONE).getFirst().groups().getFirst().topics()
                .stream().flatMap(each -> each.partitions().stream()).toList();
    }

    @Override
    public List<Operation> operationsAfterRestart(RawKafkaClient node) {
        return List.of(new Operation("restart_existing_group", Objects.requireNonNull(existing)::work),
                new Operation("delete_topic", () -> deleteTopic(node)));
    }

    /** Returns when the sampled groups have no offsets any more. */
    private void deleteTopic(RawKafkaClient node) throws Exception {
        DELETIONS.send(node,
                List.of(new DeleteTopicsRequestData().setTopicNames(List.of(TOPIC)).setTimeoutMs(60_000)),
                Errors.NONE);
        long since = System.nanoTime();
        for (int group : sample) {
            while (!fetch(node, group).isEmpty()) {
                if (System.nanoTime() - since > PATIENCE_NANOS)
                    throw new AssertionError(
                            PipelinedGroupCalls.groupId(group) + " still has offsets of the deleted topic");
                Pause.ms(100);
            }
        }
    }
}

package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorPart;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorRecopy;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.mirror.SourceReport;
import io.tidemark.common.mirror.SourceTopic;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Two brokers with the mirror "old" of the topic "orders". Broker N leads partition N; all logs end at 10. */
public final class ScriptedBrokers implements MirrorTransport {
    private static final UuidValue ID = UuidValue.newBuilder().setLow(7).build();

    public final SourceTopic.Builder source = SourceTopic.newBuilder().setName("orders").setId(ID)
            .addAllLogStartOffsets(List.of(0L, 0L))
            .addAllHighWatermarks(List.of(10L, 10L)).addAllLastStableOffsets(List.of(10L, 10L));
    public final MirrorDescription.Builder first = description(0);
    public final MirrorDescription.Builder second = description(1);
    public final List<MirrorPromotion> promotions = new ArrayList<>();
    public final List<MirrorRecopy> recopies = new ArrayList<>();
    public Consumer<MirrorRequest> beforeRequest = _ -> {};
    public Set<String> topicNames = Set.of("orders");
    public Map<String, Boolean> scheduleTopics = Map.of();
    public boolean isSecondDown;
    public long nextEpochAtMs;
    private long nowMs;

    private static MirrorDescription.Builder description(int partition) {
        return MirrorDescription.newBuilder()
                .setDefinition(MirrorChanged.newBuilder().setName("old").setTopics(".*").setGroups(".*")
                        .setFollowDeletes(".*-repartition").setCopiesAccess(true))
                .setSynchronizedAgoMs(0)
                .addTopics(MirroredTopicDescription.newBuilder().setName("orders").setPartitionCount(2)
                        .setState(MirroredTopicChanged.newBuilder().setSourceTopicId(ID)))
                .addPartitions(CopyProgress.newBuilder().setTopic("orders").setPartition(partition)
                        .setState(CopyState.COPYING)
                        .setHighWatermark(10).setLogEndOffset(10).setLagRecords(0).setLagMs(0));
    }

    /** Writes a record to partition 0 of the source, and copies it. */
    public void write() {
        long end = source.getHighWatermarks(0) + 1;
        source.setHighWatermarks(0, end).setLastStableOffsets(0, end);
        first.getPartitionsBuilder(0).setHighWatermark(end).setLogEndOffset(end);
    }

    @Override
    public Collection<Node> brokers() {
        return List.of(new Node(1, "second", 1), new Node(0, "first", 1));
    }

    @Override
    public Map<Node, NodeStatusResult> ask(Collection<Node> brokers, NodeStatusRequest request,
            Duration timeout) {
        beforeRequest.accept(request.getMirror());
        if (request.getMirror().getChange().hasRecopy())
            recopies.add(request.getMirror().getChange().getRecopy());
        if (request.getMirror().getChange().hasPromote()) {
            promotions.add(request.getMirror().getChange().getPromote());
            List.of(first, second).forEach(
                    each -> each.clearPartitions().getTopicsBuilder(0).getStateBuilder().setPromoted(true));
        }
        return brokers.stream().collect(Collectors.toMap(each -> each, this::answer));
    }

    private NodeStatusResult answer(Node broker) {
        if (broker.id() == 1 && isSecondDown)
            return new NotAnswered(NodeStatusResult.Reason.REFUSED, "it accepts no connections");
        return new Answered(StatusParts.EMPTY.with(
                MirrorPart.newBuilder()
                        .setMirror(MirrorResponse.newBuilder().addMirrors(broker.id() == 0 ? first : second)
                                .setSource(SourceReport.newBuilder().addTopics(source)))
                        .build()),
                nowMs, nowMs);
    }

    @Override
    public Map<TopicPartition, Integer> leaderEpochs(Set<TopicPartition> partitions) {
        return partitions.stream()
                .collect(Collectors.toMap(each -> each, _ -> nowMs < nextEpochAtMs ? 0 : 1));
    }

    @Override
    public Set<String> topicNames() {
        return topicNames;
    }

    @Override
    public Map<String, Boolean> scheduleTopics(Collection<String> topics) {
        return scheduleTopics;
    }

    @Override
    public long monotonicMs() {
        return nowMs;
    }

    @Override
    public void pause(long ms) {
        nowMs += ms;
    }
}

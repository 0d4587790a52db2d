package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ClusterEvent;
import io.tidemark.common.status.HistoryPart;
import io.tidemark.common.status.MetadataEvents;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.TopicEvent;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Keeps the recent changes of the metadata. Written by the shard that applies them; read on any thread. */
public final class MetadataHistory implements BrokerService {
    /** For each of the two lists, so that the topics of a failover do not push out its cause. */
    static final int MAX_EVENTS = 500;

    private final int nodeId;
    private final Clock clock;
    private final Deque<ClusterEvent> ofCluster = new ConcurrentLinkedDeque<>();
    private final Deque<TopicEvent> ofTopics = new ConcurrentLinkedDeque<>();
    private long clusterEvents;
    private long topicEvents;
    private long epoch = -1;
    /** What a node replays at its start has happened at other times. */
    private boolean isCaughtUp;

    public MetadataHistory(int nodeId, Clock clock) {
        this.nodeId = nodeId;
        this.clock = clock;
    }

    @Override
    public void onRegistered(long newEpoch) {
        epoch = newEpoch;
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        BrokerImage self = delta.before().brokers().broker(nodeId);
        isCaughtUp |= self != null && self.epoch() == epoch && !self.isFenced();
        if (isCaughtUp && !delta.isEmpty())
            new DeltaSentences(delta, this::add, this::add).write();
    }

    private void add(String event) {
        ofCluster.add(ClusterEvent.newBuilder().setAtMs(clock.wallMs()).setEvent(event).build());
        if (++clusterEvents > MAX_EVENTS)
            ofCluster.removeFirst();
    }

    private void add(String topic, String event) {
        ofTopics.add(TopicEvent.newBuilder().setAtMs(clock.wallMs()).setTopic(topic).setEvent(event).build());
        if (++topicEvents > MAX_EVENTS)
            ofTopics.removeFirst();
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofFlag(NodeStatusRequest::getIncludeEvents,
                call -> call.complete(HistoryPart.newBuilder().setEvents(MetadataEvents.newBuilder()
                        .addAllOfCluster(List.copyOf(ofCluster)).addAllOfTopics(List.copyOf(ofTopics))))));
    }
}

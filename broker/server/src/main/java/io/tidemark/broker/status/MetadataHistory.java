package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ClusterEvent;
import io.tidemark.common.status.HistoryPart;
import io.tidemark.common.status.MetadataEvents;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.TopicEvent;
import io.tidemark.common.text.Printable;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Keeps the recent changes of the metadata. Written by the shard that applies them; read on any thread. */
public final class MetadataHistory implements BrokerService {
    /** For each of the two lists, so that the topics of a failover do not push out its cause. */
    static final int MAX_EVENTS = 500;
    private static final int MAX_OF_A_KIND = 20;
    private static final int MAX_PARTITIONS = 3;
    private static final int MAX_CHARS = 250;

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
            describe(delta);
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

    // ---- describing a change

    /** Adds a few sentences about a change. They have no values of settings, which may be secret. */
    private void describe(ClusterDelta delta) {
        if (delta.before().epoch() != delta.after().epoch())
            add("Controller " + delta.after().quorum().controllerId() + " became active");
        if (!delta.before().quorum().voters().equals(delta.after().quorum().voters()))
            add("The voters are now " + delta.after().quorum().voters().keySet());
        some(delta.brokers(), "brokers", id -> add("Broker " + id + " " + broker(delta, id)));
        some(delta.topics().values(), "topics", each -> add(each.name(), topic(delta, each)));
        some(delta.purgedTopics(), "deleted topics",
                each -> add(each.name(), "was purged after its deletion: "
                        + Objects.requireNonNull(delta.after().deletions().history(each.id())).getPurge()
                                .getReason()));
        some(delta.configs(), "configurations", resource -> config(delta, resource));
        some(delta.features(), "features",
                each -> add("The feature " + each + " is at level " + delta.after().features().level(each)));
        some(delta.credentials(), "passwords",
                each -> add("A password of " + Printable.of(each.user(), MAX_CHARS)
                        + (delta.after().access().credential(each) == null ? " was removed" : " was set")));
        some(delta.acls(), "ACLs", id -> acl(delta, id));
        if (delta.quotasChanged())
            add("Quotas were changed");
        if (delta.mirrorsChanged()
                && !delta.before().mirrors().byName().equals(delta.after().mirrors().byName()))
            add("A mirror was changed");
    }

    private <T> void some(Collection<T> all, String kind, Consumer<T> describe) {
        all.stream().limit(MAX_OF_A_KIND).forEach(describe);
        if (all.size() > MAX_OF_A_KIND)
            add("In all, " + all.size() + " " + kind + " changed at once");
    }

    private static String broker(ClusterDelta delta, int id) {
        BrokerImage was = delta.before().brokers().broker(id);
        BrokerImage is = delta.after().brokers().broker(id);
        if (is == null)
            return "was unregistered";
        if (was == null || was.epoch() != is.epoch())
            return "registered";
        if (was.isFenced() != is.isFenced())
            return is.isFenced() ? "was fenced" : "was unfenced";
        return is.isInControlledShutdown() ? "is shutting down" : "changed its registration";
    }

    private static String topic(ClusterDelta delta, TopicDelta topic) {
        if (topic.isCreated() && delta.before().deletions().isKept(topic.id()))
            return "was undeleted";
        if (topic.isCreated() || topic.isDeleted())
            return topic.isCreated() ? "was created" : "was deleted";
        int[] changed = topic.changedPartitions().limit(MAX_PARTITIONS + 1).toArray();
        return IntStream.of(changed).limit(MAX_PARTITIONS)
                .mapToObj(each -> "partition " + each + " "
                        + partition(topic.before(each), Objects.requireNonNull(topic.after(each))))
                .collect(Collectors.joining("; ", "", changed.length > MAX_PARTITIONS ? "; and more" : ""));
    }

    private static String partition(@Nullable PartitionImage was, PartitionImage is) {
        if (was == null)
            return "was added";
        if (was.leader() != is.leader())
            return is.hasLeader() ? "is led by broker " + is.leader() : "has no leader";
        return was.replicas().equals(is.replicas()) ? "has the ISR " + is.isr()
                : "has the replicas " + is.replicas();
    }

    private void config(ClusterDelta delta, ConfigResource resource) {
        Map<String, String> was = delta.before().configs().of(resource).values();
        Map<String, String> is = delta.after().configs().of(resource).values();
        String keys = Printable.of(Stream.of(was, is).flatMap(each -> each.keySet().stream()).distinct()
                .filter(key -> !Objects.equals(was.get(key), is.get(key))).collect(Collectors.joining(", ")),
                MAX_CHARS);
        switch (resource.type()) {
            case TOPIC -> {
                if (delta.after().topics().topic(resource.name()) != null)
                    add(resource.name(), "changed " + keys);
            }
            case BROKER -> add("Broker " + resource.name() + " changed " + keys);
            case CLUSTER_DEFAULT -> add("All brokers changed " + keys);
            default -> add("A group or a subscription changed " + keys);
        }
    }

    private void acl(ClusterDelta delta, Uuid id) {
        AclAdded added = delta.after().access().aclsById().get(id);
        AclAdded acl = added != null ? added : delta.before().access().aclsById().get(id);
        if (acl != null)
            add("An ACL of " + Printable.of(acl.getPrincipal(), MAX_CHARS)
                    + (added == null ? " was removed" : " was added"));
    }
}

package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.text.Printable;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Describes a change of the metadata in a few sentences. They have no values of settings, which may be secret. */
record DeltaSentences(ClusterDelta delta, Consumer<String> ofCluster, BiConsumer<String, String> ofTopic) {
    private static final int MAX_OF_A_KIND = 20;
    private static final int MAX_PARTITIONS = 3;
    private static final int MAX_CHARS = 250;

    void write() {
        if (delta.before().epoch() != delta.after().epoch())
            ofCluster.accept("Controller " + delta.after().quorum().controllerId() + " became active");
        if (!delta.before().quorum().voters().equals(delta.after().quorum().voters()))
            ofCluster.accept("The voters are now " + delta.after().quorum().voters().keySet());
        some(delta.brokers(), "brokers", id -> ofCluster.accept("Broker " + id + " " + broker(id)));
        some(delta.topics().values(), "topics", each -> ofTopic.accept(each.name(), topic(each)));
        some(delta.purgedTopics(), "deleted topics",
                each -> ofTopic.accept(each.name(), "was purged after its deletion: "
                        + Objects.requireNonNull(delta.after().deletions().history(each.id())).getPurge()
                                .getReason()));
        some(delta.configs(), "configurations", this::config);
        some(delta.features(), "features", each -> ofCluster
                .accept("The feature " + each + " is at level " + delta.after().features().level(each)));
        some(delta.credentials(), "passwords",
                each -> ofCluster.accept("A password of " + Printable.of(each.user(), MAX_CHARS)
                        + (delta.after().access().credential(each) == null ? " was removed" : " was set")));
        some(delta.acls(), "ACLs", this::acl);
        if (delta.quotasChanged())
            ofCluster.accept("Quotas were changed");
        if (delta.mirrorsChanged()
                && !delta.before().mirrors().byName().equals(delta.after().mirrors().byName()))
            ofCluster.accept("A mirror was changed");
    }

    private <T> void some(Collection<T> all, String kind, Consumer<T> describe) {
        all.stream().limit(MAX_OF_A_KIND).forEach(describe);
        if (all.size() > MAX_OF_A_KIND)
            ofCluster.accept("In all, " + all.size() + " " + kind + " changed at once");
    }

    private String broker(int id) {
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

    private String topic(TopicDelta topic) {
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

    private void config(ConfigResource resource) {
        Map<String, String> was = delta.before().configs().of(resource).values();
        Map<String, String> is = delta.after().configs().of(resource).values();
        String keys = Printable.of(Stream.of(was, is).flatMap(each -> each.keySet().stream()).distinct()
                .filter(key -> !Objects.equals(was.get(key), is.get(key))).collect(Collectors.joining(", ")),
                MAX_CHARS);
        switch (resource.type()) {
            case TOPIC -> {
                if (delta.after().topics().topic(resource.name()) != null)
                    ofTopic.accept(resource.name(), "changed " + keys);
            }
            case BROKER -> ofCluster.accept("Broker " + resource.name() + " changed " + keys);
            case CLUSTER_DEFAULT -> ofCluster.accept("All brokers changed " + keys);
            default -> ofCluster.accept("A group or a subscription changed " + keys);
        }
    }

    private void acl(Uuid id) {
        AclAdded added = delta.after().access().aclsById().get(id);
        AclAdded acl = added != null ? added : delta.before().access().aclsById().get(id);
        if (acl != null)
            ofCluster.accept("An ACL of " + Printable.of(acl.getPrincipal(), MAX_CHARS)
                    + (added == null ? " was removed" : " was added"));
    }
}

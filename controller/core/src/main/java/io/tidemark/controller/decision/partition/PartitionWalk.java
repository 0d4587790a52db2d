package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Visits all partitions, or those of one topic or broker, in bounded steps, each on the newest image, in the order of
 * topic ids and partition numbers. Keeps only its position. Topics and partitions may be created and deleted between steps: one
 * that exists throughout is visited exactly once, a new one may be missed, so decisions that create partitions must
 * respect {@link io.tidemark.controller.decision.DecisionContext#leaving}. Not thread-safe.
 */
final class PartitionWalk {
    /** Handles each partition. */
    @FunctionalInterface
    interface Visitor {
        /** Returns the event that this partition needs, or null. */
        @Nullable
        MetadataRecord visit(TopicImage topic, int partition, PartitionImage was);
    }

    private static final Uuid FIRST = new Uuid(Long.MIN_VALUE, Long.MIN_VALUE);
    private static final int ANY_BROKER = -1;

    private final boolean ofOneTopic;
    private final int brokerId;
    private Uuid topicId;
    private int partition;
    private boolean isAtEnd;

    PartitionWalk() {
        this(FIRST, false, ANY_BROKER);
    }

    private PartitionWalk(Uuid topicId, boolean ofOneTopic, int brokerId) {
        this.topicId = topicId;
        this.ofOneTopic = ofOneTopic;
        this.brokerId = brokerId;
    }

    /** Creates a walk over the partitions of one topic. */
    static PartitionWalk of(Uuid topicId) {
        return new PartitionWalk(topicId, true, ANY_BROKER);
    }

    /**
     * Creates a walk over the partitions with a replica on one broker. It passes over the others, which count as visits:
     * an index by broker would need more memory than the partitions themselves.
     */
    static PartitionWalk ofBroker(int brokerId) {
        return new PartitionWalk(FIRST, false, brokerId);
    }

    /** Returns whether all partitions were visited. */
    boolean isAtEnd() {
        return isAtEnd;
    }

    /**
     * Takes one step of the context's size: at most {@link Sweep#MAX_VISITS} partitions are visited, and at most
     * {@link Sweep#MAX_CHANGES} are changed.
     *
     * @return the visitor's events; the caller may add to the list
     */
    List<MetadataRecord> step(TopicsImage topics, DecisionContext context, Visitor visitor) {
        return step(topics, Math.min(Sweep.MAX_CHANGES, context.stepSize().changes()),
                Math.min(Sweep.MAX_VISITS, context.stepSize().visits()), visitor);
    }

    /** As {@link #step}, for the partitions without a leader. The walk ends as soon as the image has none. */
    List<MetadataRecord> stepWithoutLeader(TopicsImage topics, DecisionContext context, Visitor visitor) {
        if (topics.counts().leaderless() > 0)
            return step(topics, context,
                    (topic, number, was) -> was.hasLeader() ? null : visitor.visit(topic, number, was));
        isAtEnd = true;
        return new ArrayList<>();
    }

    List<MetadataRecord> step(TopicsImage topics, int changes, int mostVisits, Visitor visitor) {
        List<MetadataRecord> records = new ArrayList<>();
        Iterator<TopicImage> following = following(topics);
        for (int visits = 0; visits < mostVisits && following.hasNext(); visits++) {
            TopicImage topic = following.next();
            enter(topic.id());
            int size = topic.partitions().size();
            if (partition >= size)
                visits--; // the last step ended after its last partition: a step of one visit has to get past it
            int end = partition + Math.min(size - partition, mostVisits - visits);
            int first = partition;
            while (records.size() < changes && advance(topic, end))
                visit(topic, visitor, records);
            visits += partition - first;
            if (partition < size)
                return records;
        }
        isAtEnd = !following.hasNext();
        return records;
    }

    private Iterator<TopicImage> following(TopicsImage topics) {
        if (!ofOneTopic)
            return topics.from(topicId).iterator();
        TopicImage only = topics.topic(topicId);
        return (only == null ? List.<TopicImage>of() : List.of(only)).iterator();
    }

    private void enter(Uuid id) {
        if (id.equals(topicId))
            return;
        topicId = id;
        partition = 0;
    }

    /** Goes on to the next partition that is to be visited; returns false if there is none before the end. */
    private boolean advance(TopicImage topic, int end) {
        if (brokerId != ANY_BROKER)
            partition = topic.partitions().nextOn(brokerId, partition, end);
        return partition < end;
    }

    private void visit(TopicImage topic, Visitor visitor, List<MetadataRecord> records) {
        MetadataRecord record = visitor.visit(topic, partition, topic.partitions().get(partition));
        if (record != null)
            records.add(record);
        partition++;
    }
}

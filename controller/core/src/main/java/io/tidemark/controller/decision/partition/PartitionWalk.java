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
 * Visits all partitions, or those of one topic, in bounded steps, each on the newest image, in the order of topic ids
 * and partition numbers. Keeps only its position. Topics and partitions may be created and deleted between steps: one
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

    private final boolean ofOneTopic;
    private Uuid topicId;
    private int partition;
    private boolean isAtEnd;

    PartitionWalk() {
        this(FIRST, false);
    }

    private PartitionWalk(Uuid topicId, boolean ofOneTopic) {
        this.topicId = topicId;
        this.ofOneTopic = ofOneTopic;
    }

    /** Creates a walk over the partitions of one topic. */
    static PartitionWalk of(Uuid topicId) {
        return new PartitionWalk(topicId, true);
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

    List<MetadataRecord> step(TopicsImage topics, int changes, int mostVisits, Visitor visitor) {
        List<MetadataRecord> records = new ArrayList<>();
        Iterator<TopicImage> following = following(topics);
        for (int visits = 0; visits < mostVisits && following.hasNext(); visits++) {
            TopicImage topic = following.next();
            enter(topic.id());
            if (partition >= topic.partitions().size())
                visits--; // the last step ended after its last partition: a step of one visit has to get past it
            int end = partition + Math.min(topic.partitions().size() - partition, mostVisits - visits);
            int first = partition;
            while (partition < end && records.size() < changes)
                visit(topic, visitor, records);
            visits += partition - first;
            if (partition < topic.partitions().size())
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

    private void visit(TopicImage topic, Visitor visitor, List<MetadataRecord> records) {
        MetadataRecord record = visitor.visit(topic, partition, topic.partitions().get(partition));
        if (record != null)
            records.add(record);
        partition++;
    }
}

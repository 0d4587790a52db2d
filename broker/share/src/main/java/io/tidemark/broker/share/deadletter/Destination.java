package io.tidemark.broker.share.deadletter;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/** Where the letters for some records belong, by the newest metadata. */
sealed interface Destination {
    /** Nowhere: the group is set to drop records. */
    record None() implements Destination {}

    /** This broker does not lead the records' partition any more; the next leader writes the letters. */
    record NextLeader() implements Destination {}

    /**
     * A partition of the dead-letter topic.
     *
     * @param maxBytes the topic's limit for a batch
     * @param isCopying whether the letters get the keys, values and headers of the records
     */
    record Found(TopicIdPartition partition, int maxBytes, boolean isCopying) implements Destination {}

    /** The topic does not exist, and may be created. */
    record Missing(CreatableTopic topic) implements Destination {}

    /**
     * The topic cannot take letters now.
     *
     * @param why the cause and the remedy, in sentences
     */
    record Unusable(String why) implements Destination {}
}

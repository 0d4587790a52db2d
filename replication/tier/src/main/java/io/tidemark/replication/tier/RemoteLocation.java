package io.tidemark.replication.tier;

import org.apache.kafka.common.TopicIdPartition;

/**
 * A partition, and where its objects are. They stay in place when a topic is undeleted under another name.
 *
 * @param partition with the present name of its topic
 * @param originalName the name that the topic was created with
 */
public record RemoteLocation(TopicIdPartition partition, String originalName) {
    /** The folder of its objects; it ends with a slash. */
    public String folder() {
        return ObjectNames.folderOf(originalName, partition.topicId()) + partition.partition() + "/";
    }
}

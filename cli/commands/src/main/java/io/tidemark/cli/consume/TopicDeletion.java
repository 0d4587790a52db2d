package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Detects that a topic was deleted while it is read. Kafka's consumer would wait for it forever, retry a commit for a
 * minute, and at its end commit the old offsets to a new topic of the same name. Owned by the thread that polls.
 */
final class TopicDeletion {
    private static final int TIMEOUT_MS = 1_000;

    /** A broker that has just learned of a new topic may be followed by one that has not yet. */
    private static final int CONFIRM_AFTER_MS = 500;

    private final ClusterClient cluster;
    private final TopicDescription topic;
    private boolean isDeleted;

    TopicDeletion(ClusterClient cluster, TopicDescription topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** Asks the cluster, and returns whether the topic is deleted; false if the cluster does not tell in time. */
    boolean check() {
        try {
            if (!isDeleted && isMissing()) {
                PollingPause.ofMillis(CONFIRM_AFTER_MS);
                isDeleted = isMissing();
            }
        } catch (CommandException _) {
            // The consumer outlasts an outage, and reports a missing right itself.
        }
        return isDeleted;
    }

    private boolean isMissing() throws CommandException {
        TopicDescription now = cluster.existingTopics(List.of(topic.name()), TIMEOUT_MS).get(topic.name());
        return now == null || !now.topicId().equals(topic.topicId());
    }

    /** Fails if a {@link #check} has found the topic deleted. */
    void requireNone() throws CommandException {
        if (isDeleted)
            throw new CommandException("The topic '" + topic.name() + "' was deleted while it was read");
    }
}

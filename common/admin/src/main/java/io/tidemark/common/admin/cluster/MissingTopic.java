package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.NearestName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * The cause of a command's failure for a topic that does not exist, with the advice for it. That comes from the lists that
 * the brokers give this user, so it names no topic that the user may not describe.
 */
public final class MissingTopic extends UnknownTopicOrPartitionException {
    private static final long serialVersionUID = 1L;

    private final String name;
    private final transient List<DeletedTopicSummary> deleted;
    private final @Nullable String nearest;

    /**
     * @param existing the names of the topics
     * @param allDeleted the topics that can be undeleted, the oldest deletion first
     */
    MissingTopic(String name, Collection<String> existing, List<DeletedTopicSummary> allDeleted) {
        super("There is no topic '" + name + "'");
        this.name = name;
        List<String> deletedNames = allDeleted.stream().map(DeletedTopicSummary::topic).toList();
        nearest = deletedNames.contains(name) ? null
                : nearest(name, Stream.concat(existing.stream(), deletedNames.stream()).toList())
                        .orElse(null);
        String meant = nearest == null ? name : nearest;
        deleted = existing.contains(meant) ? List.of()
                : allDeleted.stream().filter(each -> each.topic().equals(meant)).toList();
    }

    /** Looks for what the user may have meant. A list that cannot be read only leaves its advice out. */
    public static MissingTopic lookUp(ClusterClient cluster, String name) {
        Set<String> existing = Set.of();
        List<DeletedTopicSummary> deleted = List.of();
        try {
            if (!InternalTopics.isInternal(name) && !cluster.usesControllers()) {
                existing = cluster.topicNames(true);
                deleted = DeletedTopicsClient.open(cluster).all();
            }
        } catch (CommandException _) {
            // The missing topic is the failure to report.
        }
        return new MissingTopic(name, existing, deleted);
    }

    /** Returns the advice that a failure has, if it is about a missing topic. */
    public static Optional<MissingTopic> causing(Exception failure) {
        return failure.getCause() instanceof MissingTopic missing ? Optional.of(missing) : Optional.empty();
    }

    /** A name that differs only in case is nearer than any other. */
    static Optional<String> nearest(String name, List<String> names) {
        List<String> others = names.stream().filter(each -> !each.equals(name)).toList();
        return others.size() < names.size() ? Optional.empty()
                : others.stream().filter(name::equalsIgnoreCase).sorted().findFirst()
                        .or(() -> NearestName.of(name, others));
    }

    static String question(String nearest) {
        return " (did you mean '" + nearest + "'?)";
    }

    /** Returns the last deleted topic with the name, or else with the nearest name. */
    public Optional<DeletedTopicSummary> undeletable() {
        return deleted.isEmpty() ? Optional.empty() : Optional.of(deleted.getLast());
    }

    /** Returns the existing topic that was probably meant. */
    public Optional<String> existingNearest() {
        return deleted.isEmpty() ? Optional.ofNullable(nearest) : Optional.empty();
    }

    /** Returns whether a topic of exactly this name can be undeleted. */
    public boolean isDeleted() {
        return nearest == null && !deleted.isEmpty();
    }

    /** Returns the failure of a command that needs the topic. */
    public CommandException failure() {
        return failure(Topic.isValid(name) ? command("create", name) + " creates it"
                : "'tidemark topics list' lists them");
    }

    /** The same with other advice for the case that no topic can be undeleted. */
    public CommandException failure(String otherwise) {
        return new CommandException(getMessage() + advice() + (deleted.isEmpty() ? "; " + otherwise : ""),
                this);
    }

    /** Returns the line of a command that goes on without the topic, and says how. */
    public String notice(String next) {
        return getMessage() + (deleted.isEmpty() ? " yet" : "") + advice() + "; " + next;
    }

    /** Returns the nearest name and the way to undelete, as the end of a sentence; empty if there is neither. */
    public String advice() {
        return (nearest == null ? "" : question(nearest)) + undeletable()
                .map(topic -> (nearest == null ? ": it" : "; that one") + " was deleted, and "
                        + (deleted.size() == 1 ? command("undelete", topic.topic()) + " brings it back"
                                : command("undelete --id=" + topic.id(), topic.topic())
                                        + " brings back the last of "
                                        + deleted.size() + " with this name"))
                .orElse("");
    }

    private static String command(String words, String topic) {
        return "'tidemark topics " + words + (topic.startsWith("-") ? " -- " : " ") + topic + "'";
    }
}

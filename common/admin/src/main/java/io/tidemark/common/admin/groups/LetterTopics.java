package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.id.AutomaticLetterTopic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter topics of a share group.
 *
 * @param setting the group's {@link #SETTING}; null if it is unknown
 * @param automatic those that the cluster has created for it, which keep their letters when the setting changes
 */
public record LetterTopics(@Nullable String setting, List<String> automatic) {
    public static final String SETTING = "errors.deadletterqueue.topic.name";

    public static LetterTopics read(ClusterClient cluster, String group) throws CommandException {
        return read(cluster, group, ResourceSettings.read(cluster, ConfigResource.Type.GROUP, group));
    }

    /** Looks them up for a group whose settings are known. */
    public static LetterTopics read(ClusterClient cluster, String group, ResourceSettings settings)
            throws CommandException {
        return among(cluster.topicNames(false), group, settings.get(SETTING));
    }

    /** Selects them from the names of existing topics. */
    public static LetterTopics among(Collection<String> topics, String group, @Nullable String setting) {
        String groupPart = AutomaticLetterTopic.groupPartOf(group);
        return new LetterTopics(setting, topics.stream()
                .filter(each -> each.endsWith("." + groupPart)
                        && AutomaticLetterTopic.parse(each).isPresent())
                .sorted().toList());
    }

    /** Returns whether the group is set to drop the records that it gives up. */
    public boolean isDropping() {
        return setting != null && setting.isEmpty();
    }

    /** Returns the topic that the setting names, which may not exist. */
    public Optional<String> named() {
        return Optional.ofNullable(setting)
                .filter(each -> !each.isEmpty() && !each.equals(AutomaticLetterTopic.SELECTOR));
    }

    public List<String> all() {
        return Stream.concat(automatic.stream(), named().stream()).distinct().toList();
    }
}

package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicListing;

/**
 * The topics that a pattern selects for a search. Each list is sorted.
 *
 * @param internal those of the cluster itself, which are left out
 * @param unreachable a phrase for each further topic, or group of topics, that the pattern selects or may select
 */
public record MatchingTopics(List<String> names, List<String> internal, List<String> unreachable) {
    public static MatchingTopics read(ClusterClient cluster, Predicate<String> pattern)
            throws CommandException {
        Collection<TopicListing> listed = cluster
                .await(cluster.admin().listTopics(new ListTopicsOptions().listInternal(true)).listings());
        List<String> unreachable = new ArrayList<>(deleted(cluster, pattern));
        hidden(cluster).ifPresent(unreachable::add);
        return new MatchingTopics(names(listed, pattern, false), names(listed, pattern, true), unreachable);
    }

    private static List<String> names(Collection<TopicListing> listed, Predicate<String> pattern,
            boolean isInternal) {
        return listed.stream().filter(each -> each.isInternal() == isInternal).map(TopicListing::name)
                .filter(pattern).sorted().toList();
    }

    private static List<String> deleted(ClusterClient cluster, Predicate<String> pattern) {
        try {
            return DeletedTopicsClient.open(cluster).all().stream().map(DeletedTopicSummary::topic)
                    .filter(pattern).distinct().sorted()
                    .map(each -> each + ": a deleted topic of this name still has its records").toList();
        } catch (CommandException e) {
            return List.of("deleted topics: " + e.getMessage());
        }
    }

    /** Brokers do not say whether a hidden topic matches, since that would reveal its name. */
    private static Optional<String> hidden(ClusterClient cluster) throws CommandException {
        Optional<HiddenTopics> hidden = HiddenTopics.readIfCounted(cluster, false);
        if (hidden.isEmpty())
            return Optional
                    .of("any topics that you may not describe: the cluster has not said whether there are "
                            + "some, which needs Describe on the cluster");
        return hidden.filter(each -> !each.isEmpty()).map(each -> ConsoleText
                .count(each.counts().getTopics(), "topic")
                + " that you may not describe, whatever the pattern");
    }
}

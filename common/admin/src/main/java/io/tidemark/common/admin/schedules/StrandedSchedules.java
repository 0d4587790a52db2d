package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The pending schedules that the deletion of some topics would keep from being delivered.
 *
 * @param sources the topics with schedules whose configs the user may describe
 * @param failure why they could not all be asked; empty if they were
 */
public record StrandedSchedules(List<ScheduleOverview> sources, String failure) {
    /** A deletion may be urgent, so a failure only becomes a warning. */
    public static StrandedSchedules of(ClusterClient cluster, Collection<String> topics, Clock clock)
            throws CommandException {
        List<ScheduleOverview> sources = new ArrayList<>();
        try {
            for (String source : ScheduleTopics.among(cluster, cluster.topicNames(false)).keySet())
                sources.add(ScheduleClient.open(cluster, source, clock).count(topics));
            return new StrandedSchedules(sources, "");
        } catch (CommandException e) {
            if (Thread.currentThread().isInterrupted())
                throw e;
            return new StrandedSchedules(sources, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the sentences about those of the topics that are deleted. */
    public List<String> warnings(Collection<String> deleted) {
        List<String> sentences = new ArrayList<>();
        for (ScheduleOverview source : sources) {
            boolean isDeleted = deleted.contains(source.topic());
            if (isDeleted && source.pending() > 0)
                sentences.add("'%s' has %s, which will not be delivered.".formatted(source.topic(),
                        pending(source.pending())));
            source.pendingByTarget().forEach((target, count) -> {
                if (!isDeleted && count > 0 && deleted.contains(target))
                    sentences
                            .add("'%s' is the target of %s in '%s', which will wait for a topic of that name."
                                    .formatted(target, pending(count), source.topic()));
            });
            if (!source.unanswered().isEmpty()
                    || (!isDeleted && source.pending() > 0 && source.pendingByTarget().isEmpty()))
                sentences.add("Not all pending schedules of '" + source.topic() + "' could be checked.");
        }
        if (!failure.isEmpty())
            sentences.add("It is unknown whether schedules are pending: " + failure + ".");
        return sentences;
    }

    private static String pending(long count) {
        return ConsoleText.count(count, "pending schedule");
    }
}

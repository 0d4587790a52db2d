package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.DeletedTopicDescription;
import io.tidemark.common.status.DeletedTopicsResponse;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the removal of some brokers would take from the deleted topics that are kept, in sentences. */
public final class KeptReplicaLoss {
    private static final int MAX_NAMED_TOPICS = 5;

    private final Set<Integer> leaving;
    private final DeletedTopicsResponse listed;

    KeptReplicaLoss(Set<Integer> leaving, DeletedTopicsResponse listed) {
        this.leaving = new TreeSet<>(leaving);
        this.listed = listed;
    }

    /** Returns the reason against the removal, if an undelete could lack records afterwards. */
    public Optional<String> objection() {
        int count = listed.getEndangeredTopics();
        if (count == 0)
            return Optional.empty();
        List<String> names = listed.getTopicsList().stream().filter(DeletedTopicDescription::getEndangered)
                .limit(MAX_NAMED_TOPICS).map(each -> ConsoleText.sanitize(each.getTopic())).toList();
        String which = names.isEmpty() ? "that you may not describe"
                : "(" + String.join(", ", names) + (names.size() < count ? ", ...)" : ")");
        return Optional.of(
                ("Removing %s could lose records of %s %s: no other running, uncordoned broker is known to"
                        + " have them. Run 'tidemark topics undelete NAME' and drain again, or 'tidemark topics purge NAME'")
                        .formatted(Wording.named("broker", leaving),
                                ConsoleText.count(count, "deleted topic"), which));
    }

    /** Returns the objection, or else a note if deleted topics would have fewer replicas. */
    public Optional<String> warning() {
        long count = listed.getTopicsList().stream()
                .filter(each -> !Collections.disjoint(each.getBrokersList(), leaving)).count();
        return objection().or(() -> count == 0 ? Optional.empty()
                : Optional.of(
                        "Replicas of %s stay on %s; after the removal, an undelete relies on their other replicas"
                                .formatted(ConsoleText.count(count, "deleted topic"),
                                        Wording.named("broker", leaving))));
    }
}

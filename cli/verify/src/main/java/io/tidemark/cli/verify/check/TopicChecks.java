package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the last list of topics with what was confirmed before it. Earlier lists prove nothing: a broker may be
 * behind the controller for a while.
 */
final class TopicChecks implements HistoryVisitor {
    /** What clients have done to a topic. */
    private static final class Changes {
        private @Nullable Operation created;
        private @Nullable Operation deleted;

        /** Until when the topic may have been created and deleted, also without a confirmation. */
        private long mayBeCreatedUntil = Long.MIN_VALUE;
        private long mayBeDeletedUntil = Long.MIN_VALUE;
    }

    private final AnomalyLog log;
    private final Map<String, Changes> topics = new HashMap<>();
    private @Nullable Operation lastList;

    TopicChecks(AnomalyLog log) {
        this.log = log;
    }

    @Override
    public void ended(Operation operation) {
        if (operation.kind() == OperationKind.LIST_TOPICS && operation.result() == OperationResult.OK)
            lastList = operation;
        else if (operation.kind() == OperationKind.CREATE_TOPIC
                || operation.kind() == OperationKind.DELETE_TOPIC)
            operation.steps()
                    .forEach(each -> change(topics.computeIfAbsent(each.topic(), _ -> new Changes()),
                            operation));
    }

    private static void change(Changes topic, Operation operation) {
        if (operation.result() == OperationResult.FAILED)
            return;
        boolean isConfirmed = operation.result() == OperationResult.OK;
        long until = isConfirmed ? operation.endedAt() : Operation.NEVER;
        if (operation.kind() == OperationKind.CREATE_TOPIC) {
            topic.created = isConfirmed ? operation : topic.created;
            topic.mayBeCreatedUntil = Math.max(topic.mayBeCreatedUntil, until);
        } else {
            topic.deleted = isConfirmed ? operation : topic.deleted;
            topic.mayBeDeletedUntil = Math.max(topic.mayBeDeletedUntil, until);
        }
    }

    void check() {
        Operation list = lastList;
        if (list == null)
            return;
        Set<String> existing = new HashSet<>();
        list.steps().forEach(each -> existing.add(each.topic()));
        topics.forEach((name, changes) -> check(name, changes, list, existing.contains(name)));
    }

    private void check(String name, Changes topic, Operation list, boolean exists) {
        Operation deleted = topic.deleted;
        if (exists && deleted != null && deleted.endedAt() < list.begunAt()
                && topic.mayBeCreatedUntil < deleted.begunAt())
            report(Rule.RESURRECTED_TOPIC, name, "exists, though its deletion was confirmed", deleted, list);
        Operation created = topic.created;
        if (!exists && created != null && created.endedAt() < list.begunAt()
                && topic.mayBeDeletedUntil < created.begunAt())
            report(Rule.LOST_TOPIC, name, "is missing, though its creation was confirmed", created, list);
    }

    private void report(Rule rule, String name, String what, Operation before, Operation list) {
        log.add(rule, true, () -> name, () -> "Topic " + name + " " + what + ".",
                () -> List.of(before.id(), list.id()));
    }
}

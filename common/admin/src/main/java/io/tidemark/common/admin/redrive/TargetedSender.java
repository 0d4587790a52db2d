package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.RedriveResult;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Sends records to their share group alone: their leader delivers them again from where they are in the log, so nothing
 * is written to their topics. A record for which that is impossible is refused, unless the operator lets it be appended
 * for all readers. Owned by one thread.
 */
final class TargetedSender implements LetterSender {
    /** The leaders of the records' partitions. */
    interface Leaders {
        /** Waits until a step is stored, or turns out to be impossible; a step without offsets changes nothing. */
        RedriveResult take(TopicPartition partition, RedriveStep step) throws CommandException;
    }

    private final Leaders leaders;
    private final @Nullable RedriveTransactions transactions;
    private final boolean mayAppend;
    private final RedriveReport report;

    /** The latest result of each partition. No other run takes steps meanwhile, since its commits are fenced. */
    private final Map<TopicPartition, RedriveResult> results = new HashMap<>();

    /** Creates it; {@code transactions} is null for a preview. */
    TargetedSender(Leaders leaders, @Nullable RedriveTransactions transactions, boolean mayAppend,
            RedriveReport report) {
        this.leaders = leaders;
        this.transactions = transactions;
        this.mayAppend = mayAppend;
        this.report = report;
    }

    /** Completes the steps of an interrupted run. Called first, with all offsets of the progress. */
    void resume(Map<TopicPartition, OffsetAndMetadata> committed) throws CommandException {
        Map<TopicPartition, RedriveStep> steps = RedriveStep.incomplete(committed);
        complete(steps);
        report.resumed(steps.values().stream().mapToLong(each -> each.offsets().size()).sum());
    }

    @Override
    public Map<RestoredRecord, String> send(List<RestoredRecord> records, TopicPartition letters,
            OffsetAndMetadata progress) throws CommandException {
        Map<RestoredRecord, String> unspared = new LinkedHashMap<>();
        Map<TopicPartition, NavigableSet<Long>> offsets = new HashMap<>();
        for (RestoredRecord each : records) {
            RecordPlace origin = each.letter().origin();
            String obstacle = obstacle(each, letters);
            if (obstacle == null)
                offsets.computeIfAbsent(origin.partition(), _ -> new TreeSet<>()).add(origin.offset());
            else
                unspared.put(each, obstacle);
        }
        if (!mayAppend && !unspared.isEmpty()) {
            report.needAppending(unspared.size());
            return unspared;
        }
        Map<TopicPartition, RedriveStep> steps = new HashMap<>();
        offsets.forEach((partition, due) -> steps.put(partition, new RedriveStep(
                Objects.requireNonNull(results.get(partition)).getLastStep() + 1, List.copyOf(due))));
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(Map.of(letters, progress));
        steps.forEach((partition, step) -> committed.put(partition, step.toCommit()));
        Map<RestoredRecord, String> refused = new HashMap<>(transactions == null ? Map.of()
                : transactions.commit(List.copyOf(unspared.keySet()), committed));
        refused.replaceAll((_, reason) -> "its topic refuses the record: " + reason);
        if (refused.isEmpty()) {
            complete(steps);
            report.appended(unspared.size());
        }
        return refused;
    }

    /** Returns why a record cannot go to the group alone, as a part of a sentence; null if it can. */
    private @Nullable String obstacle(RestoredRecord record, TopicPartition letters) throws CommandException {
        TopicPartition origin = record.letter().origin().partition();
        if (!record.isInLog())
            return "the record is no longer in " + origin;
        // The step would take the place of the progress.
        if (origin.topic().equals(letters.topic()))
            return "the record is in the dead-letter topic itself";
        RedriveResult known = results.get(origin);
        if (known == null) {
            known = leaders.take(origin, RedriveStep.NONE);
            results.put(origin, known);
        }
        return obstacle(origin, known);
    }

    private static @Nullable String obstacle(TopicPartition origin, RedriveResult result) {
        return switch (result.getOutcome()) {
            case STORED -> null;
            case NO_STATE -> "the group has no offset in " + origin;
            default -> "a node is of an earlier release, or not Tidemark";
        };
    }

    /** A step stays incomplete if its group has lost its offset meanwhile, so that no record is dropped unnoticed. */
    private void complete(Map<TopicPartition, RedriveStep> steps) throws CommandException {
        if (transactions == null || steps.isEmpty())
            return;
        Map<TopicPartition, OffsetAndMetadata> completed = new HashMap<>();
        for (Map.Entry<TopicPartition, RedriveStep> each : steps.entrySet()) {
            RedriveResult result = leaders.take(each.getKey(), each.getValue());
            String obstacle = obstacle(each.getKey(), result);
            if (obstacle != null)
                throw new CommandException("It ends here: "
                        + ConsoleText.count(each.getValue().offsets().size(), "record")
                        + " cannot be delivered now, since " + obstacle
                        + "; repeat the command once that has changed, or give them up with 'tidemark groups"
                        + " delete-offsets GROUP-redrive --topic " + each.getKey().topic() + "'");
            results.put(each.getKey(), result);
            completed.put(each.getKey(), RedriveStep.NONE.toCommit());
        }
        transactions.commit(List.of(), completed);
    }
}

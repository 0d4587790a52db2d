package io.tidemark.common.admin.records;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;

/** What came of a deletion of records that has failed in some partitions. */
record DeletionReport(Map<Outcome, List<Deletion>> byOutcome) {
    private static final int MAX_NAMED = 10;

    enum Outcome {
        DELETED,
        /** The leader has deleted the records, but has not answered that all replicas have. */
        UNCONFIRMED,
        /** The request has timed out, and may yet be carried out. */
        UNKNOWN,
        REFUSED
    }

    /**
     * @param failures by partition
     * @param starts the log start offsets after the failures, by partition, as far as they are known
     */
    static DeletionReport of(List<Deletion> deletions, Map<Integer, Throwable> failures,
            Map<Integer, Long> starts) {
        return new DeletionReport(
                deletions.stream().filter(each -> each.records() > 0).collect(Collectors.groupingBy(each -> {
                    Throwable failure = failures.get(each.partition());
                    if (failure == null)
                        return Outcome.DELETED;
                    if (starts.getOrDefault(each.partition(), each.first()) >= each.before())
                        return Outcome.UNCONFIRMED;
                    return failure instanceof TimeoutException ? Outcome.UNKNOWN : Outcome.REFUSED;
                })));
    }

    /** @param reason why a partition has refused */
    String text(String topic, String reason) {
        List<Deletion> gone = Stream
                .concat(with(Outcome.DELETED).stream(), with(Outcome.UNCONFIRMED).stream())
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!gone.isEmpty())
            sentences.add("Deleted %s of '%s' permanently, in %d of %s".formatted(records(gone), topic,
                    gone.size(),
                    ConsoleText.count(byOutcome.values().stream().mapToInt(List::size).sum(), "partition")));
        if (byOutcome.containsKey(Outcome.UNCONFIRMED))
            sentences.add("In " + partitions(Outcome.UNCONFIRMED)
                    + ", not every replica has confirmed that in time,"
                    + " so one may still hold its copy; 'tidemark cluster status' shows which one is behind");
        if (byOutcome.containsKey(Outcome.UNKNOWN))
            sentences.add("In %s, the request has timed out: %s may have been deleted, or may still be"
                    .formatted(partitions(Outcome.UNKNOWN), records(with(Outcome.UNKNOWN))));
        if (byOutcome.containsKey(Outcome.REFUSED))
            sentences.add("In " + partitions(Outcome.REFUSED) + ", nothing was deleted: " + reason);
        return String.join(". ", sentences);
    }

    private List<Deletion> with(Outcome outcome) {
        return byOutcome.getOrDefault(outcome, List.of());
    }

    private String partitions(Outcome outcome) {
        List<Integer> numbers = with(outcome).stream().map(Deletion::partition).toList();
        return numbers.size() > MAX_NAMED ? ConsoleText.count(numbers.size(), "partition")
                : Wording.named("partition", numbers);
    }

    private static String records(List<Deletion> deletions) {
        return ConsoleText.count(deletions.stream().mapToLong(Deletion::records).sum(), "record");
    }
}

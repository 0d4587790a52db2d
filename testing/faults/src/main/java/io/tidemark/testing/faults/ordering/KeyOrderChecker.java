package io.tidemark.testing.faults.ordering;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the history of an ordered queue.
 *
 * <ul>
 *   <li>{@code overtaken}: a record was received before any consumer began to decide an earlier one of its key.
 *   <li>{@code repeated}: a record was given out again after a later one of its key.
 *   <li>{@code undecided}: a record that was written is neither decided nor given up in the end.
 * </ul>
 */
final class KeyOrderChecker {
    private static final int MAX_FINDINGS = 20;

    private final Set<KeyedRecord> givenUp;
    private final List<String> findings = new ArrayList<>();

    private KeyOrderChecker(Set<KeyedRecord> givenUp) {
        this.givenUp = givenUp;
    }

    /**
     * Returns a sentence for each of the first broken promises.
     *
     * @param written the records whose writes were confirmed
     * @param givenUp those that have reached the delivery limit; no consumer knows when
     */
    static List<String> check(Collection<KeyedRecord> written, Collection<QueueDelivery> deliveries,
            Set<KeyedRecord> givenUp) {
        Map<String, NavigableMap<Long, List<QueueDelivery>>> byKey = new TreeMap<>();
        written.forEach(each -> deliveriesOf(each, byKey));
        deliveries.forEach(each -> deliveriesOf(each.record(), byKey).add(each));
        KeyOrderChecker checker = new KeyOrderChecker(givenUp);
        byKey.forEach(checker::checkKey);
        return checker.findings.stream().limit(MAX_FINDINGS).toList();
    }

    private static List<QueueDelivery> deliveriesOf(KeyedRecord record,
            Map<String, NavigableMap<Long, List<QueueDelivery>>> byKey) {
        return byKey.computeIfAbsent(record.key(), _ -> new TreeMap<>()).computeIfAbsent(record.sequence(),
                _ -> new ArrayList<>());
    }

    /** Goes back from the last record, with the first delivery of all later ones. */
    private void checkKey(String key, NavigableMap<Long, List<QueueDelivery>> bySequence) {
        QueueDelivery firstLater = null;
        for (Map.Entry<Long, List<QueueDelivery>> each : bySequence.descendingMap().entrySet()) {
            KeyedRecord record = new KeyedRecord(key, each.getKey());
            List<QueueDelivery> deliveries = each.getValue();
            if (!givenUp.contains(record)) {
                if (firstLater != null)
                    checkBefore(record, deliveries, firstLater);
                else if (deliveries.stream().noneMatch(QueueDelivery::decides))
                    findings.add("undecided: no consumer has accepted or rejected " + record);
            }
            for (QueueDelivery delivery : deliveries) {
                if (firstLater == null || delivery.receivedNanos() < firstLater.receivedNanos())
                    firstLater = delivery;
            }
        }
    }

    private void checkBefore(KeyedRecord record, List<QueueDelivery> deliveries, QueueDelivery later) {
        if (deliveries.stream()
                .noneMatch(each -> each.decides() && each.answeredNanos() < later.receivedNanos()))
            findings.add(
                    "overtaken: consumer %d received %s before %s was decided".formatted(later.consumer(),
                            later.record(), record));
        for (QueueDelivery each : deliveries) {
            if (each.receivedNanos() > later.receivedNanos() && !mayHaveBeenOnItsWay(each, deliveries))
                findings.add("repeated: consumer %d received %s after %s".formatted(each.consumer(), record,
                        later.record()));
        }
    }

    /**
     * A response can arrive after its lock has ended. If its leader or session is gone, the acknowledgement fails. If the
     * lock has expired, that may be confirmed, but then the same leader has delivered the record with a higher count.
     */
    private static boolean mayHaveBeenOnItsWay(QueueDelivery late, List<QueueDelivery> ofRecord) {
        return !late.isConfirmed() || ofRecord.stream().anyMatch(each -> each.count() > late.count());
    }
}

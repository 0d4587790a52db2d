package io.tidemark.testing.system.rehearsal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares an application's history with its topic.
 *
 * @param history taken before the topic was read
 * @param delivered what the reader had got once it had passed all records of that history
 */
record RecordAudit(ApplicationLibrary.WriteGuarantee guarantee, ApplicationHistory history,
        Set<PlacedNumber> delivered, ShopTopic topic) {

    /** Returns a sentence for each rule that is broken. */
    List<String> violations() {
        boolean isIdempotent = guarantee == ApplicationLibrary.WriteGuarantee.IDEMPOTENT;
        return Stream.of(
                violation("acknowledged, but not stored at that offset",
                        lost().filter(each -> !mayBeLost(each))),
                violation("read, but no longer stored", delivered.stream().filter(each -> !isStored(each))),
                violation("skipped by the reader",
                        history.acknowledged().stream()
                                .filter(each -> isStored(each) && !delivered.contains(each))),
                violation("stored twice or out of order",
                        isIdempotent ? outOfOrder().stream() : Stream.empty()))
                .flatMap(Optional::stream).toList();
    }

    String summary() {
        return "%d acknowledged, %d failed, %d lost, %d duplicates, %d read again".formatted(
                history.acknowledged().size(), history.failed(), lost().count(),
                topic.records().size()
                        - topic.records().stream().map(PlacedNumber::number).distinct().count(),
                history.read().size() - Set.copyOf(history.read()).size());
    }

    Stream<PlacedNumber> lost() {
        return history.acknowledged().stream().filter(each -> !isStored(each));
    }

    /** As in Kafka, acks=1 does not cover the last records of a leader that is replaced. */
    private boolean mayBeLost(PlacedNumber record) {
        return guarantee == ApplicationLibrary.WriteGuarantee.ACKS_1 && topic.hasLeaderChangeAround(record);
    }

    private boolean isStored(PlacedNumber record) {
        return topic.records().contains(record);
    }

    /** A number is also the key, so all its copies are in one partition. */
    private List<PlacedNumber> outOfOrder() {
        Map<Integer, Integer> previous = new HashMap<>();
        List<PlacedNumber> found = new ArrayList<>();
        for (PlacedNumber each : topic.records()) {
            if (each.number() <= previous.getOrDefault(each.partition(), -1))
                found.add(each);
            previous.put(each.partition(), each.number());
        }
        return found;
    }

    private static Optional<String> violation(String what, Stream<PlacedNumber> records) {
        List<PlacedNumber> found = records.toList();
        return found.stream().min(Comparator.comparingInt(PlacedNumber::number))
                .map(first -> "%d %s, first %s".formatted(found.size(), what, first));
    }
}

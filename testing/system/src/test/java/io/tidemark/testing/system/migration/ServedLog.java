package io.tidemark.testing.system.migration;

import io.tidemark.testing.system.migration.TopicContents.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What a leader serves of one partition.
 *
 * @param committed the records of a reader with {@code read_committed}
 * @param all the records of a reader with {@code read_uncommitted}
 * @param epochEnds the answers to OffsetForLeaderEpoch, from epoch 0 on
 */
record ServedLog(Bounds bounds, List<Row> committed, List<Row> all, List<Long> epochEnds) {
    private static final int EXAMPLES = 3;

    record Bounds(long logStartOffset, long lastStableOffset, long highWatermark) {}

    boolean hasGaps() {
        return IntStream.range(1, all.size())
                .anyMatch(i -> all.get(i).offset() - all.get(i - 1).offset() > 10);
    }

    boolean hasAbortedRecords() {
        return all.stream().filter(each -> each.offset() < bounds.lastStableOffset()).count() > committed
                .size();
    }

    /** @param isCompactedFurther whether this log may lack records that do not determine a key's final value */
    List<String> differencesFrom(ServedLog kafka, boolean isCompactedFurther) {
        List<String> found = new ArrayList<>();
        if (!bounds.equals(kafka.bounds))
            found.add(bounds + " instead of " + kafka.bounds);
        addExcess(found, "final values that Kafka lacks", finalValues(), kafka.finalValues());
        addExcess(found, "missing final values", kafka.finalValues(), finalValues());
        addExcess(found, "committed records that Kafka lacks", committed, kafka.committed);
        addExcess(found, "records that Kafka lacks", all, kafka.all);
        if (!isCompactedFurther) {
            addExcess(found, "missing committed records", kafka.committed, committed);
            addExcess(found, "missing records", kafka.all, all);
        }
        if (IntStream.range(0, epochEnds.size()).anyMatch(each -> !endsLike(each, kafka.epochEnds.get(each))))
            found.add("the epochs end at " + epochEnds + " instead of " + kafka.epochEnds);
        return found;
    }

    /** An epoch that ends in a gap may be reported to end later in it: no consumer reads other records for that. */
    private boolean endsLike(int epoch, long kafkasEnd) {
        long end = epochEnds.get(epoch);
        return end >= kafkasEnd && end <= bounds.highWatermark()
                && all.stream().noneMatch(each -> each.offset() >= kafkasEnd && each.offset() < end);
    }

    private List<Row> finalValues() {
        Map<String, Row> last = new TreeMap<>();
        committed.forEach(each -> last.put(each.key(), each));
        return last.values().stream().filter(each -> each.value() != null).toList();
    }

    private static void addExcess(List<String> found, String kind, List<Row> rows, List<Row> others) {
        Set<Row> known = new HashSet<>(others);
        List<Row> excess = rows.stream().filter(each -> !known.remove(each)).toList();
        if (!excess.isEmpty())
            found.add(excess.size() + " " + kind + ", such as " + excess.stream().limit(EXAMPLES).toList());
    }

    @Override
    public String toString() {
        return "%s, %d of %d records committed, %d epochs".formatted(bounds, committed.size(), all.size(),
                epochEnds.size());
    }
}

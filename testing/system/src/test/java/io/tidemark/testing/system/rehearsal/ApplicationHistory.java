package io.tidemark.testing.system.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an application has printed so far.
 *
 * @param nextNumber the number after the last one that was sent
 * @param failed the number of sends that have ended with an error
 */
record ApplicationHistory(int nextNumber, int failed, List<PlacedNumber> acknowledged,
        List<PlacedNumber> read) {
    static ApplicationHistory parse(int firstNumber, List<String> lines) {
        int nextNumber = firstNumber;
        int failed = 0;
        List<PlacedNumber> acknowledged = new ArrayList<>();
        List<PlacedNumber> read = new ArrayList<>();
        for (String line : lines) {
            String[] fields = line.split("\t");
            switch (fields[0]) {
                case "sent" -> nextNumber = Integer.parseInt(fields[1]) + 1;
                case "failed" -> failed++;
                case "acknowledged" -> acknowledged.add(place(fields));
                case "read" -> read.add(place(fields));
                default -> throw new IllegalArgumentException("Unknown line in a history: " + line);
            }
        }
        return new ApplicationHistory(nextNumber, failed, acknowledged, read);
    }

    private static PlacedNumber place(String[] fields) {
        return new PlacedNumber(Integer.parseInt(fields[1]), Integer.parseInt(fields[2]),
                Long.parseLong(fields[3]));
    }

    /** Whether each partition has acknowledged and delivered a record that was sent after an earlier history. */
    boolean hasAdvancedSince(ApplicationHistory earlier) {
        return Stream.of(acknowledged, read).allMatch(records -> records.stream()
                .filter(each -> each.number() >= earlier.nextNumber).map(PlacedNumber::partition).distinct()
                .count() == ShopTopic.PARTITIONS);
    }

    /** How often the reader has begun a partition at its start, as it does without a committed offset. */
    long startsFromBeginning() {
        return read.stream().filter(each -> each.offset() == 0).count();
    }
}

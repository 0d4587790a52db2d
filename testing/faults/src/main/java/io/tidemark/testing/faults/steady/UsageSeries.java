package io.tidemark.testing.faults.steady;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The samples of one resource of one node, at equal intervals. The first quarter is the time to warm up. */
record UsageSeries(List<Long> samples) {
    private static final int QUARTERS = 4;
    private static final double MAX_GROWTH = 1.1;

    /** Whether the last quarter is at most a tenth above the second. */
    boolean levelsOff() {
        return median(QUARTERS - 1) <= MAX_GROWTH * median(1);
    }

    private long median(int quarter) {
        int length = samples.size() / QUARTERS;
        return samples.subList(quarter * length, (quarter + 1) * length).stream().sorted().toList()
                .get(length / 2);
    }

    /** The median of each quarter. */
    @Override
    public String toString() {
        return IntStream.range(0, QUARTERS).mapToObj(each -> String.format(Locale.ROOT, "%,d", median(each)))
                .collect(Collectors.joining(" / "));
    }
}

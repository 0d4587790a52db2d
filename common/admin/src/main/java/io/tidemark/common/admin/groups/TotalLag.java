package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import java.util.Optional;

/**
 * The lag of a group in all its partitions.
 *
 * @param lagComplete whether that of each partition is known
 * @param uncommittedLag the part of the lag in partitions without a stored offset, which is an upper bound
 */
public record TotalLag(long lag, boolean lagComplete, Optional<Long> behindMs, long uncommittedLag) {
    public static TotalLag of(List<ReadPosition> all) {
        return new TotalLag(all.stream().mapToLong(each -> each.lag().orElse(0L)).sum(),
                !all.isEmpty() && all.stream().allMatch(each -> each.lag().isPresent()),
                all.stream().map(ReadPosition::behindMs).reduce(
                        (one, other) -> one.flatMap(known -> other.map(each -> Math.max(known, each))))
                        .flatMap(oldest -> oldest),
                all.stream().mapToLong(ReadPosition::uncommittedLag).sum());
    }

    /** Returns this lag as that of a group which may read further partitions. */
    TotalLag incomplete() {
        return new TotalLag(lag, false, Optional.empty(), uncommittedLag);
    }

    /** Returns the lag that is known to exist. */
    public long lowerBound() {
        return lag - uncommittedLag;
    }

    /** Returns the words that go before a complete lag, or before the age. */
    public String qualifier() {
        return uncommittedLag > 0 ? "up to " : "";
    }

    public String text() {
        if (lagComplete)
            return qualifier() + ConsoleText.number(lag);
        return lowerBound() == 0 ? "unknown" : "at least " + ConsoleText.number(lowerBound());
    }
}

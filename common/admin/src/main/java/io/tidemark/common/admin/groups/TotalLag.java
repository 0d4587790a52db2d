package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import java.util.Optional;

/**
 * The lag of a group in all its partitions.
 *
 * @param lagComplete whether that of each partition is known
 */
public record TotalLag(long lag, boolean lagComplete, Optional<Long> behindMs) {
    public static TotalLag of(List<ReadPosition> all) {
        return new TotalLag(all.stream().mapToLong(each -> each.lag().orElse(0L)).sum(),
                !all.isEmpty() && all.stream().allMatch(each -> each.lag().isPresent()),
                all.stream().map(ReadPosition::behindMs).reduce(
                        (one, other) -> one.flatMap(known -> other.map(each -> Math.max(known, each))))
                        .flatMap(oldest -> oldest));
    }

    public String text() {
        return lagComplete ? ConsoleText.number(lag)
                : lag == 0 ? "unknown" : "at least " + ConsoleText.number(lag);
    }
}

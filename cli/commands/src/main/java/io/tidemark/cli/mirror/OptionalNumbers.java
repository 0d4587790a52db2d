package io.tidemark.cli.mirror;

import io.tidemark.cli.show.DataSize;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Combines and formats numbers that may be unknown. A total is unknown if one of its parts is. */
final class OptionalNumbers {
    private static final String UNKNOWN = "unknown";

    private OptionalNumbers() {}

    static Optional<Long> sum(Stream<Optional<Long>> parts) {
        return combine(parts, Long::sum);
    }

    static Optional<Long> max(Stream<Optional<Long>> parts) {
        return combine(parts, Long::max);
    }

    private static Optional<Long> combine(Stream<Optional<Long>> parts, BinaryOperator<Long> operator) {
        return parts.reduce(Optional.of(0L),
                (total, part) -> total.flatMap(known -> part.map(each -> operator.apply(known, each))));
    }

    /** Returns a table's cell. */
    static Object number(Optional<Long> number) {
        return number.isPresent() ? number.get() : UNKNOWN;
    }

    static String seconds(Optional<Long> ms) {
        return ms.map(each -> String.format(Locale.ROOT, "%.1f s", each / 1e3)).orElse(UNKNOWN);
    }

    static String size(Optional<Long> bytes) {
        return bytes.map(DataSize::format).orElse(UNKNOWN);
    }
}

package io.tidemark.common.admin.mirror;

import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Combines numbers that may be unknown. A total is unknown if one of its parts is. */
public final class OptionalNumbers {
    private OptionalNumbers() {}

    static Optional<Long> sum(Stream<Optional<Long>> parts) {
        return combine(parts, Long::sum);
    }

    public static Optional<Long> max(Stream<Optional<Long>> parts) {
        return combine(parts, Long::max);
    }

    private static Optional<Long> combine(Stream<Optional<Long>> parts, BinaryOperator<Long> operator) {
        return parts.reduce(Optional.of(0L),
                (total, part) -> total.flatMap(known -> part.map(each -> operator.apply(known, each))));
    }
}

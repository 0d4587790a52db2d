package io.tidemark.broker.operation;

import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes a permitted operation for the audit log.
 *
 * @param <Q> the arguments
 * @param events returns one text for each event, without secrets
 * @param period in which a client's identical events are logged once; zero logs each
 */
public record OperationAudit<Q>(Function<Q, Stream<String>> events, Duration period) {
    /** Returns the rule of an operation that changes nothing and reads no records. */
    public static <Q> OperationAudit<Q> none() {
        return each(_ -> Stream.empty());
    }

    public static <Q> OperationAudit<Q> each(Function<Q, Stream<String>> events) {
        return new OperationAudit<>(events, Duration.ZERO);
    }

    public static <Q> OperationAudit<Q> oncePer(Duration period, Function<Q, String> event) {
        return new OperationAudit<>(event.andThen(Stream::of), period);
    }
}

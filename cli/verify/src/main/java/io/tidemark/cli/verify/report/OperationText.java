package io.tidemark.cli.verify.report;

import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Describes an operation in a line of bounded length. */
final class OperationText {
    /** The steps that are named, and the records that are named of each. */
    private static final int MAX_NAMED = 8;

    private OperationText() {}

    static String of(Operation operation, long startNanos) {
        String end = operation.endedAt() == Operation.NEVER ? "no end"
                : seconds(operation.endedAt() - startNanos);
        String error = operation.error().isEmpty() ? "" : " (" + operation.error() + ")";
        return String.format(Locale.ROOT, "%s: %s %s, %s to %s: %s%s%s", operation.id(),
                operation.client().name(),
                word(operation.kind()), seconds(operation.begunAt() - startNanos), end,
                word(operation.result()),
                error, steps(operation.steps()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", (double) nanos / TimeUnit.SECONDS.toNanos(1));
    }

    private static String steps(List<OperationStep> steps) {
        String named = steps.stream().limit(MAX_NAMED).map(OperationText::step)
                .collect(Collectors.joining("; "));
        return steps.isEmpty() ? "" : "; " + named + rest(steps.size());
    }

    private static String step(OperationStep step) {
        return switch (step) {
            case OperationStep.Sent sent -> "sent " + sent.value() + " to " + place(sent)
                    + (sent.offset() == OperationStep.UNKNOWN_OFFSET ? "" : " at offset " + sent.offset());
            case OperationStep.Polled polled ->
                "read from " + place(polled) + ": " + records(polled.records());
            case OperationStep.Position position -> place(position) + " from offset " + position.offset();
            case OperationStep.Topic topic -> "topic " + topic.topic();
        };
    }

    private static String place(OperationStep step) {
        return step.topic() + "-" + step.partition();
    }

    private static String records(List<ReadRecordValue> records) {
        return records.stream().limit(MAX_NAMED).map(each -> each.value() + " at " + each.offset())
                .collect(Collectors.joining(", ")) + rest(records.size());
    }

    private static String rest(int size) {
        return size <= MAX_NAMED ? "" : " and " + (size - MAX_NAMED) + " more";
    }
}

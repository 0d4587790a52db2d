package io.tidemark.cli.verify.report;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Takes from a history what a report draws, and the operations that prove the anomalies. */
final class RunSummary implements HistoryVisitor {
    private final Set<OperationId> wanted = new HashSet<>();
    private final Map<OperationId, String> operations = new HashMap<>();
    private @Nullable TimelineBuilder timeline;
    private long startNanos;
    private long lastNanos;

    RunSummary(CheckResult result) {
        result.findings().stream().flatMap(each -> each.examples().stream()).map(Anomaly::proof)
                .forEach(wanted::addAll);
        result.delays().forEach(each -> {
            wanted.add(each.sent());
            wanted.add(each.read());
        });
    }

    @Override
    public void begun(Operation operation) {
        begin(operation.begunAt());
        lastNanos = Math.max(lastNanos, operation.begunAt());
    }

    private TimelineBuilder begin(long nanos) {
        TimelineBuilder known = timeline;
        if (known != null)
            return known;
        startNanos = nanos;
        TimelineBuilder made = new TimelineBuilder(nanos);
        timeline = made;
        return made;
    }

    @Override
    public void ended(Operation operation) {
        TimelineBuilder to = begin(operation.begunAt());
        long end = operation.endedAt() == Operation.NEVER ? lastNanos : operation.endedAt();
        if (operation.kind() == OperationKind.FAULT)
            to.fault(operation.detail(), operation.begunAt(), end);
        boolean isTransaction = operation.kind() == OperationKind.TRANSACTION;
        if (isTransaction || operation.kind() == OperationKind.SEND)
            operation.steps().forEach(each -> write(to, operation, each, isTransaction, end));
        if (wanted.contains(operation.id()))
            operations.put(operation.id(), OperationText.of(operation, startNanos));
    }

    private static void write(TimelineBuilder to, Operation operation, OperationStep step,
            boolean isTransaction,
            long end) {
        if (step instanceof OperationStep.Sent)
            to.write(step.topic() + "-" + step.partition(), operation.begunAt(), end,
                    operation.result() == OperationResult.OK, isTransaction);
    }

    /** Returns what is drawn. */
    RunTimeline timeline() {
        return begin(0).build();
    }

    /** Returns the operations that prove the anomalies, in words. */
    Map<OperationId, String> operations() {
        return operations;
    }
}

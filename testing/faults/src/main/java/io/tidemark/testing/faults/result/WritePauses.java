package io.tidemark.testing.faults.result;

import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.testing.faults.machine.FaultTopics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures for each fault the longest time between two confirmed writes, of whatever client and partition, that
 * overlaps with the fault.
 */
public final class WritePauses implements HistoryVisitor {
    /** The longest pause that a fault has had a part in. */
    public record WritePause(String fault, long nanos) {}

    private static final class Fault {
        private final String text;
        private boolean isOver;
        private long longestNanos;

        Fault(String text) {
            this.text = text;
        }
    }

    private final List<Fault> all = new ArrayList<>();

    /** The faults that have not ended before the last confirmed write. */
    private final Map<OperationId, Fault> present = new HashMap<>();

    private long lastWrite = Operation.NEVER;

    @Override
    public void begun(Operation operation) {
        if (operation.kind() == OperationKind.FAULT) {
            Fault fault = new Fault(operation.detail());
            all.add(fault);
            present.put(operation.id(), fault);
        }
    }

    @Override
    public void ended(Operation operation) {
        Fault fault = present.get(operation.id());
        if (fault != null)
            fault.isOver = true;
        if (operation.result() == OperationResult.OK && !isAtPeer(operation)
                && (operation.kind() == OperationKind.SEND
                        || operation.kind() == OperationKind.TRANSACTION))
            written(operation.endedAt());
    }

    /** The second cluster of a combined run has no faults. */
    private static boolean isAtPeer(Operation operation) {
        return operation.steps().stream().anyMatch(
                step -> step instanceof OperationStep.Sent sent && sent.topic().equals(FaultTopics.MIRRORED));
    }

    private void written(long at) {
        for (Fault each : present.values())
            each.longestNanos = Math.max(each.longestNanos, at - Math.min(at, lastWrite));
        present.values().removeIf(each -> each.isOver);
        lastWrite = at;
    }

    /** Returns the pauses in the order of the faults. */
    public List<WritePause> pauses() {
        return all.stream().map(each -> new WritePause(each.text, each.longestNanos)).toList();
    }
}

package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.check.RunHistory.FinalRead;
import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.common.admin.CommandException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Puts the operations of a history into columns. */
final class HistoryCollector implements HistoryVisitor {
    private final RunHistory history = new RunHistory();
    private final RecordTable records = history.records();

    RunHistory history() {
        return history;
    }

    @Override
    public void ended(Operation operation) throws CommandException {
        int index = history.operations().add(operation);
        switch (operation.kind()) {
            case SEND, TRANSACTION, POLL, FINAL_READ -> {
                addSends(index, operation);
                addReads(index, operation);
            }
            case ASSIGN -> {
                history.reads().addPosition(index, ReadTable.ALL, OperationStep.UNKNOWN_OFFSET);
                addPositions(index, operation.steps());
            }
            case GAINED, LOST -> addPositions(index, operation.steps());
            case SUBSCRIBE -> history.subscribers().set(history.operations().clientIndex(index));
            case DELETE_TOPIC -> addDeletion(operation);
            case USE_KEYS -> operation.steps().forEach(each -> history.compactedTopics().add(each.topic()));
            case ACQUIRE -> addDeliveries(index, operation);
            case COMMIT, ACCEPT, SHARE_OFFSETS, CREATE_TOPIC, LIST_TOPICS, ADD_PARTITIONS, MOVE_REPLICAS,
                    FAULT -> {
                // Other rules look at them, or none.
            }
        }
    }

    private void addSends(int index, Operation operation) throws CommandException {
        boolean isSingle = operation.steps().size() == 1;
        Map<Integer, Long> highest = isSingle ? Map.of() : new HashMap<>();
        for (OperationStep each : operation.steps()) {
            if (!(each instanceof OperationStep.Sent sent))
                continue;
            int partition = history.partitions().number(sent.topic(), sent.partition());
            int record = records.sent(sent.value(), partition, sent.offset(), index);
            if (record == RecordTable.NONE)
                throw new CommandException(
                        "The history cannot be checked: " + operation.id() + " sends record "
                                + sent.value() + ", which was sent before.");
            if (isSingle || sent.offset() == OperationStep.UNKNOWN_OFFSET)
                continue;
            if (highest.getOrDefault(partition, -1L) > sent.offset())
                records.mark(record, RecordTable.OUT_OF_ORDER);
            highest.merge(partition, sent.offset(), Math::max);
        }
    }

    private void addReads(int index, Operation operation) {
        for (OperationStep each : operation.steps()) {
            if (!(each instanceof OperationStep.Polled polled))
                continue;
            int partition = history.partitions().number(polled.topic(), polled.partition());
            long end = 0;
            for (OperationStep.ReadRecordValue value : polled.records()) {
                int record = records.read(value.value(), partition, value.offset(), index);
                if (operation.client().isReadCommitted() && records.sender(record) != index)
                    records.mark(record, RecordTable.READ_AS_COMMITTED);
                history.reads().addRecord(record);
                end = Math.max(end, value.offset() + 1);
            }
            history.reads().endRead(index, partition);
            if (operation.kind() == OperationKind.FINAL_READ && operation.result() == OperationResult.OK)
                history.finalReads().merge(partition, new FinalRead(index, end), HistoryCollector::later);
        }
        if (operation.result() != OperationResult.OK)
            history.reads().addPosition(index, ReadTable.ALL, OperationStep.UNKNOWN_OFFSET);
    }

    /** A share group delivers records in any order, so its member has no position after a record. */
    private void addDeliveries(int index, Operation operation) {
        for (OperationStep each : operation.steps()) {
            if (!(each instanceof OperationStep.Polled polled))
                continue;
            int partition = history.partitions().number(polled.topic(), polled.partition());
            for (OperationStep.ReadRecordValue value : polled.records()) {
                history.reads().addRecord(records.read(value.value(), partition, value.offset(), index));
                history.reads().endRead(index, partition);
                history.reads().addPosition(index, partition, OperationStep.UNKNOWN_OFFSET);
            }
        }
    }

    private static FinalRead later(FinalRead before, FinalRead now) {
        return before.operation() == now.operation() && before.end() > now.end() ? before : now;
    }

    private void addPositions(int index, List<OperationStep> steps) {
        for (OperationStep each : steps) {
            if (each instanceof OperationStep.Position position)
                history.reads().addPosition(index,
                        history.partitions().number(position.topic(), position.partition()),
                        position.offset());
        }
    }

    /** A deletion whose result is unknown may still happen. */
    private void addDeletion(Operation operation) {
        if (operation.result() != OperationResult.FAILED)
            operation.steps().forEach(each -> history.deletedTopics().add(each.topic()));
    }
}

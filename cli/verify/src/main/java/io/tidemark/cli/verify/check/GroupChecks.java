package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks who owns the partitions of groups, and what the groups have committed. */
final class GroupChecks implements HistoryVisitor {
    /** Names a partition of a group. */
    private record Place(String group, String topic, int partition) {}

    private final AnomalyLog log;
    private final Map<Place, GroupPartition> partitions = new HashMap<>();
    private final Set<String> deletedTopics = new HashSet<>();

    GroupChecks(AnomalyLog log) {
        this.log = log;
    }

    /** The offsets of a topic vanish with it, at any time from now on. */
    @Override
    public void begun(Operation operation) {
        if (operation.kind() == OperationKind.DELETE_TOPIC)
            operation.steps().forEach(each -> deletedTopics.add(each.topic()));
    }

    @Override
    public void ended(Operation operation) {
        if (operation.client().group().isEmpty())
            return;
        for (OperationStep each : operation.steps()) {
            if (each instanceof OperationStep.Position position && !deletedTopics.contains(each.topic()))
                check(operation, position);
        }
    }

    private void check(Operation operation, OperationStep.Position position) {
        Place place = new Place(operation.client().group(), position.topic(), position.partition());
        GroupPartition partition = partitions.computeIfAbsent(place,
                _ -> new GroupPartition(place.group, place.topic + "-" + place.partition, log));
        switch (operation.kind()) {
            case GAINED -> partition.gained(operation, position.offset());
            case LOST -> partition.lost(operation);
            case COMMIT, TRANSACTION -> {
                if (operation.result() == OperationResult.OK)
                    partition.committed(operation, position.offset());
                else if (operation.result() == OperationResult.UNKNOWN)
                    partition.perhapsCommitted(position.offset());
            }
            default -> {
                // A position that a client has chosen changes nothing in its group.
            }
        }
    }
}

package io.tidemark.testing.model.controller;

import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.call.SyncedReplicas;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.jspecify.annotations.Nullable;

/** What causes a decision of the controller. */
public sealed interface ControllerEvent {
    /** A broker names the epoch of its previous process only if its disk shows that no write was lost. */
    record BrokerRegisters(int broker, long previousEpoch,
            SyncedReplicas synced) implements ControllerEvent {}

    record SessionExpires(int broker) implements ControllerEvent {}

    record SessionBegins(int broker) implements ControllerEvent {}

    record ShutdownBegins(int broker) implements ControllerEvent {}

    record LogEndArrives(int broker, LogEndReport report) implements ControllerEvent {}

    /** An election no longer waits for further reports. */
    record WaitForLogsEnds() implements ControllerEvent {}

    record ProposalArrives(AlterPartitionRequestData request) implements ControllerEvent {}

    record MinInsyncChanges(int value) implements ControllerEvent {}

    record FlushMessagesChange(long value) implements ControllerEvent {}

    /** A reassignment, or with null its cancellation. */
    record ReplicasChange(@Nullable List<Integer> replicas) implements ControllerEvent {}

    record PreferredElection() implements ControllerEvent {}
}

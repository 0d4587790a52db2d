package io.tidemark.testing.model.broker;

import io.tidemark.common.task.Outcome;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionResponseData;

/** What can happen to a broker. */
public sealed interface BrokerInput {
    /** The process is killed with all that it has only in memory, and a new one starts. */
    record Killed() implements BrokerInput {}

    /** The machine loses power and all but the first records of its log, and a new process starts. */
    record PowerLost(int keptRecords) implements BrokerInput {}

    /** The disk finishes the running flush. The shard does not know that yet. */
    record DiskSyncs() implements BrokerInput {}

    /** The disk finishes the running flush unless it has, and the shard receives the completion. */
    record SyncCompletes() implements BrokerInput {}

    /** The shard writes the batches that it has staged. */
    record TurnEnds() implements BrokerInput {}

    record EpochAssigned(long brokerEpoch) implements BrokerInput {}

    record ImageArrives(MetadataSnapshot metadata) implements BrokerInput {}

    record WriteArrives(char value, int acks) implements BrokerInput {}

    /** A follower's fetch. One that has been waiting is not new, and does not report its position again. */
    record FetchArrives(PartitionFetch fetch, boolean isNew) implements BrokerInput {}

    record RecordsArrive(FetchPosition position, FetchAnswer answer) implements BrokerInput {}

    record ProposalEnds(Outcome<AlterPartitionResponseData> outcome) implements BrokerInput {}

    /** The successor answers the question about writes in doubt. */
    record SuccessorAnswers(FetchAnswer answer) implements BrokerInput {}

    /** The leader checks its followers, at a time when the lag time is over for some of them. */
    record LagChecked(List<Integer> overdue) implements BrokerInput {}
}

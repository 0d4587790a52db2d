package io.tidemark.controller.balance;

import io.tidemark.controller.call.BalanceDirective;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicIdPartition;

/**
 * What a step of the automatic balance has decided.
 *
 * @param starts the moves to start
 * @param cancels the partitions whose reassignment is to be cancelled
 * @param elections the partitions whose first replica is to lead
 * @param directive for all brokers
 * @param wantsReplicasSince the brokers are to report their partitions unless they have done so since that time
 * @param isFinished whether the balance is switched off and has nothing left to do
 * @param nextMs when the next step is due, in milliseconds from now
 */
record BalanceStep(List<Move> starts, List<TopicIdPartition> cancels, List<TopicIdPartition> elections,
        BalanceDirective directive, OptionalLong wantsReplicasSince, boolean isFinished, long nextMs) {
    BalanceStep {
        starts = List.copyOf(starts);
        cancels = List.copyOf(cancels);
        elections = List.copyOf(elections);
    }
}

package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.util.List;

/**
 * What a transaction does.
 *
 * @param sends the records that it sends
 * @param sentBeforeRead how many of them it sends before it reads; the others follow
 * @param isReading whether it reads records and commits their offsets
 * @param isAborting whether it is aborted in the end
 */
record TransactionPlan(List<Sent> sends, int sentBeforeRead, boolean isReading, boolean isAborting,
        RecordShape shape) {
    TransactionPlan {
        sends = List.copyOf(sends);
    }
}

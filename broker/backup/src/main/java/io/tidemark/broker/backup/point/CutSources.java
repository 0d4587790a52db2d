package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.coordinator.CoordinatorRuntime.QueryCallback;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.transaction.coordinator.CommitPauses;
import io.tidemark.broker.transaction.partition.InterruptedTransactions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The coordinators of this broker, as a cut reads and pauses them. */
public record CutSources(GroupCoordinators groups, ShareStateStore shares, CommitPauses commits,
        InterruptedTransactions interrupted) {
    /** Waits for the results of all coordinators of a kind, and throws if one does not serve. */
    static <T> List<T> query(BackupJob job, Consumer<QueryCallback<T>> query) throws IOException {
        return job
                .<Optional<List<T>>>call(done -> query.accept((results, error) -> done
                        .accept(error == Errors.NONE ? Optional.of(results) : Optional.empty())))
                .orElseThrow(() -> new TransientFailure("A coordinator is loading or moving."));
    }
}

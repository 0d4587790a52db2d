package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** Validates the batches for topics with {@code scheduler.enable}. Called on the partitions' shards, and never blocks. */
@FunctionalInterface
public interface ScheduleValidation {
    /** Refuses every batch. */
    ScheduleValidation UNSUPPORTED = (_, _, _) -> ScheduleVerdict
            .of(Optional.of(new Invalid(Errors.POLICY_VIOLATION, "This broker has no scheduler.")));

    /**
     * The result of a check.
     *
     * @param refusal completes normally and in bounded time, at once or on any thread
     * @param completion applied to a batch that was not refused, in the task that appends what it returns
     */
    record ScheduleVerdict(CompletableFuture<Optional<Invalid>> refusal,
            Function<ByteBuffer, BatchValidation> completion) {
        /** Returns a verdict that is final. */
        public static ScheduleVerdict of(Optional<Invalid> refusal) {
            return new ScheduleVerdict(CompletableFuture.completedFuture(refusal), Valid::new);
        }
    }

    /**
     * Checks a batch of well-formed records.
     *
     * @param batch stays valid and unchanged until the refusal is complete
     */
    ScheduleVerdict check(Partition leader, ByteBuffer batch, ApiRequest<?> request);
}

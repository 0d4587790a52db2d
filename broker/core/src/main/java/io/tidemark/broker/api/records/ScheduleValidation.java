package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Validates the batches for topics with {@code scheduler.enable}. Called on the partitions' shards, and never blocks. */
@FunctionalInterface
public interface ScheduleValidation {
    /** Refuses every batch. */
    ScheduleValidation UNSUPPORTED = (_, _, _) -> CompletableFuture
            .completedFuture(
                    Optional.of(new Invalid(Errors.POLICY_VIOLATION, "This broker has no scheduler.")));

    /**
     * Checks a batch of well-formed records.
     *
     * @param batch stays valid and unchanged until the result is complete
     * @return the refusal, if any; completes normally and in bounded time, at once or on any thread
     */
    CompletableFuture<Optional<Invalid>> check(Partition leader, ByteBuffer batch, ApiRequest<?> request);
}

package io.tidemark.broker.produce;

import io.tidemark.common.config.SchemaRules;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Validates producers' batches against the schema registry. Called on the partitions' shards, and never blocks. */
public interface SchemaValidation {
    /** The error of a batch that cannot be validated now. Every client retries it, and it has no other meaning to them. */
    Errors RETRY = Errors.NOT_ENOUGH_REPLICAS;

    /** Starts the validation of one batch. */
    Inspection begin(String topic, SchemaRules rules);

    /** The validation of one batch. */
    interface Inspection extends FieldObserver {
        /**
         * Called after all records were observed and found well-formed.
         *
         * @param batch stays valid and unchanged until the result is complete
         * @return the refusal, if any; completes normally and in bounded time, at once or on any thread
         */
        CompletableFuture<Optional<BatchValidation.Invalid>> finish(ByteBuffer batch);
    }
}

package io.tidemark.broker.produce;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The result of validating the records that a producer has sent for a partition. */
public sealed interface BatchValidation {
    /**
     * The batch has passed the checks so far.
     *
     * @param batch one batch, from the position to the limit
     */
    record Valid(ByteBuffer batch) implements BatchValidation {}

    /**
     * The batch is refused.
     *
     * @param error the error code for the producer
     * @param why an error message, or null if the code is sufficient
     * @param records the invalid records, if they are known; bounded
     */
    record Invalid(Errors error, @Nullable String why,
            List<InvalidRecord> records) implements BatchValidation {
        public Invalid(Errors error, @Nullable String why) {
            this(error, why, List.of());
        }
    }

    /**
     * An invalid record because of which a batch is refused (KIP-467).
     *
     * @param index the index of the record in its batch, from 0
     * @param error the error code
     * @param why an error message
     */
    record InvalidRecord(int index, Errors error, String why) {}
}

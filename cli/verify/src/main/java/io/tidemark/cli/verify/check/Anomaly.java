package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationId;
import java.util.List;

/**
 * Something in a history that is not as one would expect it.
 *
 * @param isFault whether the server has broken a promise; if not, the settings of the clients allow it
 * @param place the partition or topic
 * @param sentence what has happened
 * @param proof the operations that show it
 */
public record Anomaly(Rule rule, boolean isFault, String place, String sentence, List<OperationId> proof) {
    public Anomaly {
        proof = List.copyOf(proof);
    }
}

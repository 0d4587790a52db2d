package io.tidemark.controller.pull;

import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import org.jspecify.annotations.Nullable;

/**
 * What the automatic balance and the brokers tell each other with the pulls of metadata. Called on the controller's
 * shard, while it is active.
 */
public interface BalanceExchange {
    /** Called for each pull with a load. */
    void onReport(int nodeId, LoadReport report);

    /** Returns what the response to a pull takes along; null while there is nothing to say. */
    @Nullable
    BalanceDirective directive(int nodeId);
}

package io.tidemark.controller.client;

import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import org.jspecify.annotations.Nullable;

/** A broker's part in the automatic balance. Called on the broker's shard; must not block. */
public interface BalanceParticipant {
    /** Returns the load that the next pull of metadata takes along; null while no controller asks for it. */
    @Nullable
    LoadReport report();

    /** Whether the active controller expects another report within seconds. */
    boolean reportsSoon();

    /** Called after each pull from a controller that balances the cluster. */
    void onDirective(BalanceDirective directive);
}

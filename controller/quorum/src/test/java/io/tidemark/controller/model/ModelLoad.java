package io.tidemark.controller.model;

import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.client.BalanceParticipant;
import org.jspecify.annotations.Nullable;

/** The load of a broker without logs: none. On the broker's shard. */
final class ModelLoad implements BalanceParticipant {
    private @Nullable BalanceDirective latest;

    @Override
    public @Nullable LoadReport report() {
        if (latest == null)
            return null;
        LoadReport.Builder report = LoadReport.newBuilder().addAllCopies(latest.getCopiesList());
        return latest.getWantsReplicas()
                ? report.setReplicas(ReplicaLoads.newBuilder().setWindowMs(1_000)).build()
                : report.build();
    }

    @Override
    public boolean reportsSoon() {
        return latest != null && (latest.getWantsReplicas() || latest.getCopiesCount() > 0);
    }

    @Override
    public void onDirective(BalanceDirective directive) {
        latest = directive.equals(BalanceDirective.getDefaultInstance()) ? null : directive;
    }
}

package io.tidemark.controller.decision.token;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;

/** Removes the delegation tokens that have expired. */
public final class ExpiredTokensSweep implements Sweep {
    private boolean isDone;

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        List<MetadataRecord> removed = image.access().tokens().values().stream()
                .filter(token -> TokenRules.isExpired(token, context.nowMs()))
                .limit(MAX_CHANGES)
                .map(TokenRules::removed)
                .toList();
        isDone = removed.size() < MAX_CHANGES;
        return removed;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public String toString() {
        return "the removal of expired delegation tokens";
    }
}

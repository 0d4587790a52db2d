package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.common.metadata.record.LostObject;
import java.util.List;
import java.util.Optional;

/**
 * An attempt that the metadata has recorded, under a name that this cluster may write.
 *
 * @param fork why the attempt begins a history, if that needs a reason
 * @param lostObjects the objects that it replaces
 */
record PointPlan(PointStep step, Optional<HistoryFork> fork, List<LostObject> lostObjects, PointTerms terms) {
    PointName name() {
        return KnownCopies.pointOf(step);
    }
}

package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.common.status.BackupRequest;
import java.io.IOException;
import java.util.Optional;

/** What the coordinator asks of all brokers between the attempts at points. Safe on any thread. */
record BrokerErrands(BackupContext context, BrokerSteps brokers) {
    StepResult run(BackupJob job, PointStep.Errand errand) throws IOException {
        return brokers.run(job, BackupRequest.newBuilder().setPointStep(
                PointStep.newBuilder().setPhase(PointStep.Phase.ABANDON).setErrand(errand).build()
                        .toByteString()));
    }

    /** A broker of a release up to 1.1.0 does no errands, and ignores the lost objects of a step. */
    boolean isDoneByAll(StepResult result) {
        return result.getErrandBrokersList().containsAll(BrokerSteps.unfencedBrokers(context.image()));
    }

    /**
     * Says why the cluster is a copy. One broker on its original disks refutes that, since the disks of the others may
     * have been replaced. A broker with new disks shows nothing.
     */
    static Optional<String> evidenceOfCopy(StepResult origins) {
        return origins.getOriginalBrokersCount() > 0 ? Optional.empty()
                : origins.getEvidenceOfCopiesList().stream().findFirst();
    }
}

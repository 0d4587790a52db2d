package io.tidemark.testing.model.cluster;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.testing.model.broker.BrokerInput.FetchArrives;
import io.tidemark.testing.model.cluster.LateRequest.LateFetch;
import io.tidemark.testing.model.cluster.LateRequest.LateProposal;
import io.tidemark.testing.model.controller.ControllerEvent.FlushMessagesChange;
import io.tidemark.testing.model.controller.ControllerEvent.MinInsyncChanges;
import io.tidemark.testing.model.controller.ControllerEvent.PreferredElection;
import io.tidemark.testing.model.controller.ControllerEvent.ProposalArrives;
import io.tidemark.testing.model.controller.ControllerEvent.ReplicasChange;
import io.tidemark.testing.model.controller.ControllerEvent.WaitForLogsEnds;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;

/** What happens without a running broker's part in it: operators' actions, the controller's timer and late requests. */
record ControllerSteps(SearchScope scope, ModelState state, PossibleSteps steps) {
    void add() {
        PartitionImage partition = state.metadata().partition();
        if (!partition.hasLeader())
            steps.choice(this::endWait, "The election stops waiting for reports.");
        for (int i = 0; i < state.late().size(); i++)
            addLate(state.late().get(i), i + 1);
        for (int value = 1; value <= SearchScope.BROKERS.size(); value++)
            addMinInsync(value);
        addFlushChange();
        for (List<Integer> target : scope.targets())
            steps.fault(Disturbance.REASSIGNMENT, next -> next.decide(new ReplicasChange(target)),
                    "An operator reassigns the partition to %s.", target);
        if (partition.isReassigning())
            steps.fault(Disturbance.REASSIGNMENT, next -> next.decide(new ReplicasChange(null)),
                    "An operator cancels the reassignment.");
        steps.fault(Disturbance.PREFERRED_ELECTION, next -> next.decide(new PreferredElection()),
                "The controller elects the preferred leader.");
    }

    private void endWait(NextState next) {
        if (next.decide(new WaitForLogsEnds()).next().metadata().partition().hasLeader() && !scope.isSynced())
            next.changePromises(ClientPromises::permittingLoss);
    }

    private void addLate(LateRequest late, int number) {
        switch (late) {
            case LateProposal(var request) -> steps.choice(next -> {
                next.removeLate(late);
                next.decide(new ProposalArrives(request));
            }, "Late request %d arrives: a proposal of broker %d.", number, request.brokerId());
            case LateFetch(int follower, int leader, var fetch) -> steps.choice(next -> {
                next.removeLate(late);
                next.deliver(leader, new FetchArrives(fetch, true));
            }, "Late request %d arrives: a fetch of broker %d.", number, follower);
        }
    }

    private void addFlushChange() {
        boolean isOff = state.metadata().optsOut();
        steps.fault(Disturbance.FLUSH_CHANGE,
                next -> next.decide(new FlushMessagesChange(isOff ? 1 : MetadataSnapshot.MANY_MESSAGES)),
                "An operator turns syncs %s.", isOff ? "on" : "off");
    }

    /** A record is as safe as the lowest value that may have committed it. */
    private void addMinInsync(int value) {
        int lowered = Math.max(0, state.metadata().minInsync() - value);
        steps.fault(Disturbance.MIN_INSYNC_CHANGE, next -> {
            next.decide(new MinInsyncChanges(value));
            next.changePromises(each -> each.tolerating(Math.max(-1, each.toleratedFailures() - lowered)));
        }, "An operator sets min.insync.replicas to %d.", value);
    }
}

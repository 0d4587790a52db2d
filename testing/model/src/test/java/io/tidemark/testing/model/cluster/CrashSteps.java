package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerInput;
import io.tidemark.testing.model.broker.BrokerInput.ImageArrives;
import io.tidemark.testing.model.broker.BrokerInput.Killed;
import io.tidemark.testing.model.broker.BrokerInput.PowerLost;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.KnownBroker;
import io.tidemark.testing.model.cluster.LateRequest.LateProposal;
import io.tidemark.testing.model.controller.ControllerEvent.SessionExpires;
import io.tidemark.testing.model.controller.ControllerEvent.ShutdownBegins;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AlterPartitionRequestData;

/**
 * The ways in which brokers fail or stop. A new process starts at once; until it registers, which may take any time,
 * the broker is as good as down.
 */
record CrashSteps(SearchScope scope, ModelState state, PossibleSteps steps) {
    void add() {
        for (int id : SearchScope.BROKERS) {
            if (steps.allows(Disturbance.POWER_FAILURE)) {
                for (int kept : keptRecords(id))
                    steps.fault(Disturbance.POWER_FAILURE, next -> losePower(next, id, kept),
                            "Broker %d loses power, and keeps %d of its records.", id, kept);
            }
            if (state.view(id).isRegistered())
                addStops(id);
        }
        if (steps.allows(Disturbance.BLACKOUT))
            addBlackouts();
    }

    private void addStops(int id) {
        steps.fault(Disturbance.KILL, next -> restart(next, id, new Killed()), "Broker %d is killed.", id);
        steps.fault(Disturbance.FENCING, next -> next.decide(new SessionExpires(id)),
                "The controller fences broker %d, which still runs.", id);
        if (state.metadata().broker(id).isInControlledShutdown())
            steps.progress(next -> restart(next, id, new Killed()), "Broker %d restarts.", id);
        else
            steps.fault(Disturbance.SHUTDOWN, next -> next.decide(new ShutdownBegins(id)),
                    "Broker %d begins to shut down.", id);
    }

    private void addBlackouts() {
        for (int first : keptRecords(1)) {
            for (int second : keptRecords(2)) {
                for (int third : keptRecords(3))
                    steps.fault(Disturbance.BLACKOUT, next -> {
                        losePower(next, 1, first);
                        losePower(next, 2, second);
                        losePower(next, 3, third);
                    }, "All brokers lose power, and keep %d, %d and %d of their records.", first, second,
                            third);
            }
        }
    }

    private int[] keptRecords(int id) {
        BrokerView broker = state.view(id);
        return IntStream.rangeClosed(broker.replica().flushedOffset(), broker.log().size()).toArray();
    }

    private void losePower(NextState next, int id, int kept) {
        if (!state.metadata().partition().replicas().contains(id))
            return;
        restart(next, id, new PowerLost(kept));
        if (!scope.flushesEveryRecord())
            next.changePromises(promises -> promises.afterPowerFailure(
                    SearchScope.BROKERS.stream().map(each -> next.node(each).view().log()).toList()));
    }

    /**
     * A proposal of the old process may still arrive. The new one reads the metadata before it registers, which adds
     * states only if its replica acts on that.
     */
    private static void restart(NextState next, int id, BrokerInput crash) {
        ModelNode before = next.node(id);
        AlterPartitionRequestData request = before.view().proposal();
        if (request != null && before.decision() == null)
            next.addLate(new LateProposal(request));
        next.deliver(id, crash);
        ImageArrives early = new ImageArrives(next.metadata().seenBy(id));
        KnownBroker started = next.node(id).broker();
        if (!started.on(early).next().view().replica().equals(started.view().replica()))
            next.deliver(id, early);
        next.change(id, node -> new ModelNode(node.broker()));
    }
}

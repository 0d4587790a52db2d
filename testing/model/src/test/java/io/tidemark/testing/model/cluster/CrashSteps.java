package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerInput;
import io.tidemark.testing.model.broker.BrokerInput.DiskSyncs;
import io.tidemark.testing.model.broker.BrokerInput.ImageArrives;
import io.tidemark.testing.model.broker.BrokerInput.Killed;
import io.tidemark.testing.model.broker.BrokerInput.PowerLost;
import io.tidemark.testing.model.broker.BrokerView.RunningSync;
import io.tidemark.testing.model.broker.BrokerView.StorageView;
import io.tidemark.testing.model.broker.KnownBroker;
import io.tidemark.testing.model.cluster.LateRequest.LateProposal;
import io.tidemark.testing.model.controller.ControllerEvent.SessionExpires;
import io.tidemark.testing.model.controller.ControllerEvent.ShutdownBegins;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionRequestData;

/**
 * The ways in which brokers fail or stop. A new process starts at once; until it registers, which may take any time,
 * the broker is as good as down.
 */
record CrashSteps(SearchScope scope, ModelState state, PossibleSteps steps) {
    /**
     * One way in which a process ends.
     *
     * @param isAfterSync whether the disk finishes the running sync first, whose completion is then lost
     */
    private record Crash(int id, boolean isAfterSync, BrokerInput input) {
        KnownBroker outcome(KnownBroker broker) {
            return (isAfterSync ? broker.on(new DiskSyncs()).next() : broker).on(input).next();
        }

        int keptRecords() {
            return ((PowerLost) input).keptRecords();
        }

        String remark() {
            return isAfterSync ? " The disk of broker %d has just finished its sync.".formatted(id) : "";
        }
    }

    void add() {
        for (int id : SearchScope.BROKERS) {
            if (steps.allows(Disturbance.POWER_FAILURE)) {
                for (Crash each : powerFailures(id))
                    steps.fault(Disturbance.POWER_FAILURE, next -> losePower(next, each),
                            "Broker %d loses power, and keeps %d of its records.%s", id, each.keptRecords(),
                            each.remark());
            }
            if (state.view(id).isRegistered())
                addStops(id);
        }
        if (steps.allows(Disturbance.BLACKOUT))
            addBlackouts();
    }

    private void addStops(int id) {
        if (steps.allows(Disturbance.KILL)) {
            for (Crash each : kills(id))
                steps.fault(Disturbance.KILL, next -> restart(next, each), "Broker %d is killed.%s", id,
                        each.remark());
        }
        steps.fault(Disturbance.FENCING, next -> next.decide(new SessionExpires(id)),
                "The controller fences broker %d, which still runs.", id);
        if (state.metadata().broker(id).isInControlledShutdown()) {
            for (Crash each : kills(id))
                steps.progress(next -> restart(next, each), "Broker %d restarts.%s", id, each.remark());
        } else {
            steps.fault(Disturbance.SHUTDOWN, next -> next.decide(new ShutdownBegins(id)),
                    "Broker %d begins to shut down.", id);
        }
    }

    private void addBlackouts() {
        for (Crash first : powerFailures(1)) {
            for (Crash second : powerFailures(2)) {
                for (Crash third : powerFailures(3))
                    steps.fault(Disturbance.BLACKOUT, next -> {
                        losePower(next, first);
                        losePower(next, second);
                        losePower(next, third);
                    }, "All brokers lose power, and keep %d, %d and %d of their records.%s",
                            first.keptRecords(),
                            second.keptRecords(), third.keptRecords(),
                            first.remark() + second.remark() + third.remark());
            }
        }
    }

    private List<Crash> kills(int id) {
        Crash before = new Crash(id, false, new Killed());
        return state.view(id).storage().sync() == null ? List.of(before)
                : List.of(before, new Crash(id, true, new Killed()));
    }

    /** An unfinished sync may have stored all its records too, so a finished one counts only if it leaves more behind. */
    private List<Crash> powerFailures(int id) {
        KnownBroker broker = state.node(id).broker();
        StorageView storage = broker.view().storage();
        RunningSync sync = storage.sync();
        List<Crash> found = new ArrayList<>();
        for (int kept = storage.durableOffset(); kept <= broker.view().log().size(); kept++) {
            Crash before = new Crash(id, false, new PowerLost(kept));
            Crash after = new Crash(id, true, new PowerLost(kept));
            found.add(before);
            if (sync != null && kept >= sync.upTo() && !after.outcome(broker).equals(before.outcome(broker)))
                found.add(after);
        }
        return found;
    }

    private void losePower(NextState next, Crash crash) {
        if (!state.metadata().partition().replicas().contains(crash.id()))
            return;
        restart(next, crash);
        if (!scope.isSynced())
            next.changePromises(promises -> promises.afterPowerFailure(
                    SearchScope.BROKERS.stream().map(each -> next.node(each).view().log()).toList()));
    }

    /**
     * A proposal of the old process may still arrive. The new one reads the metadata before it registers, which adds
     * states only if its replica acts on that.
     */
    private static void restart(NextState next, Crash crash) {
        int id = crash.id();
        ModelNode before = next.node(id);
        AlterPartitionRequestData request = before.view().proposal();
        if (request != null && before.decision() == null)
            next.addLate(new LateProposal(request));
        if (crash.isAfterSync())
            next.deliver(id, new DiskSyncs());
        next.deliver(id, crash.input());
        ImageArrives early = new ImageArrives(next.metadata().seenBy(id));
        KnownBroker started = next.node(id).broker();
        if (!started.on(early).next().view().replica().equals(started.view().replica()))
            next.deliver(id, early);
        next.change(id, node -> new ModelNode(node.broker()));
    }
}

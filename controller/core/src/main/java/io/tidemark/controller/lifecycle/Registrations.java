package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.text.Printable;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.partition.RegisterBrokerSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles registrations (KIP-631): responds once the sweep is committed that removes the previous incarnation from ISRs
 * and leadership, and ends with the new registration. Owned by the controller's shard.
 */
final class Registrations {
    /** The most requests that wait for one registration: repetitions from the same process. */
    static final int MAX_WAITING = 8;

    /** The minimum time between two log lines about the same refusal, and the most different ones in that time. */
    private static final long REFUSAL_LOG_MS = 10_000;
    private static final int MAX_LOGGED_REFUSALS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Registrations.class);

    /** A registration whose sweep is running. */
    private static final class Pending {
        private final Uuid incarnationId;
        private final List<Consumer<Outcome<BrokerRegistrationResponseData>>> waiting = new ArrayList<>();
        /** The connection of the process's last request; null once it closed. */
        private @Nullable CallerConnection connection;

        Pending(Uuid incarnationId) {
            this.incarnationId = incarnationId;
        }

        void answer(Outcome<BrokerRegistrationResponseData> outcome) {
            waiting.forEach(each -> each.accept(outcome));
        }
    }

    private final QuorumController controller;
    private final BrokerHeartbeatTracker tracker;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final LogLimiter<String> refusals;
    private final Map<Integer, Pending> pending = new HashMap<>();

    Registrations(Clock clock, QuorumController controller, BrokerHeartbeatTracker tracker,
            BrokerSweeps sweeps, Fencing fencing) {
        this.controller = controller;
        this.tracker = tracker;
        this.sweeps = sweeps;
        this.fencing = fencing;
        refusals = new LogLimiter<>(clock, REFUSAL_LOG_MS, MAX_LOGGED_REFUSALS);
    }

    void onRequest(CallerConnection connection, BrokerRegistrationRequestData request,
            Consumer<Outcome<BrokerRegistrationResponseData>> callback) {
        ClusterImage image = controller.committed();
        Refusal refusal = RegistrationRules.refusal(image, request)
                .orElseGet(() -> refusalForDuplicate(request));
        if (refusal != null) {
            logRefusal(connection, request.brokerId(), refusal.why());
            callback.accept(new Outcome.NotDone<>(refusal.error(), refusal.why()));
            return;
        }
        BrokerImage registered = image.brokers().broker(request.brokerId());
        Pending same = pending.get(request.brokerId());
        if (same != null && same.incarnationId.equals(request.incarnationId()))
            join(same, connection, callback);
        else if (registered == null || !registered.incarnationId().equals(request.incarnationId()))
            begin(connection, request, callback);
        else if (same == null)
            callback.accept(registered(connection, registered, image.endOffset()));
        else
            callback.accept(new Outcome.NotDone<>("The broker is being removed from ISRs and leadership."));
    }

    /**
     * A broker that is too old may have registered before the controllers were upgraded, and may still run. Returns
     * whether this is one, and logs the refusal.
     */
    boolean refusesRunning(CallerConnection connection, BrokerImage broker) {
        Optional<String> refusal = NodeRevision.refusal(broker.id(), broker.features());
        refusal.ifPresent(why -> logRefusal(connection, broker.id(), why));
        return refusal.isPresent();
    }

    private void logRefusal(CallerConnection connection, int brokerId, String why) {
        String line = Printable
                .of("Broker " + brokerId + " at " + connection.remote() + " cannot register: " + why);
        refusals.admit(line).ifPresent(_ -> LOG.warn("{}", line));
    }

    /** Returns a refusal if another process with that id is running, or may be. */
    private @Nullable Refusal refusalForDuplicate(BrokerRegistrationRequestData request) {
        int id = request.brokerId();
        Pending other = pending.get(id);
        if (other != null)
            return other.incarnationId.equals(request.incarnationId()) || other.connection == null
                    ? null
                    : duplicate(id, "another process with that id is registering.");
        BrokerImage registered = controller.newest().brokers().broker(id);
        if (registered == null || registered.incarnationId().equals(request.incarnationId()))
            return null;
        BrokerHeartbeatState brokerHeartbeatState = tracker.find(id, registered.epoch());
        return brokerHeartbeatState == null || !brokerHeartbeatState.blocksRegistration() ? null
                : duplicate(id, "another process with that id is alive.");
    }

    private static Refusal duplicate(int id, String why) {
        return new Refusal(Errors.DUPLICATE_BROKER_REGISTRATION, why
                + " Give each node a node.id of its own, or stop the other process, if it is the same node: "
                + "node.id=" + id + " is taken.");
    }

    private static void join(Pending same, CallerConnection connection,
            Consumer<Outcome<BrokerRegistrationResponseData>> callback) {
        if (same.waiting.size() >= MAX_WAITING) {
            callback.accept(new Outcome.NotDone<>("Too many requests are waiting for this registration."));
            return;
        }
        same.connection = connection;
        same.waiting.add(callback);
    }

    private void begin(CallerConnection connection, BrokerRegistrationRequestData request,
            Consumer<Outcome<BrokerRegistrationResponseData>> callback) {
        int id = request.brokerId();
        if (pending.containsKey(id))
            sweeps.displace(id);
        ClusterImage newest = controller.newest();
        BrokerImage before = newest.brokers().broker(id);
        RegisterBrokerSweep sweep = new RegisterBrokerSweep(newest, RegistrationRules.event(request),
                before == null || before.epoch() == request.previousBrokerEpoch(),
                SyncedReplicas.read(request));
        Pending now = new Pending(request.incarnationId());
        now.connection = connection;
        now.waiting.add(callback);
        pending.put(id, now);
        tracker.end(id);
        boolean started = sweeps.begin(Kind.REGISTER, id, sweep,
                () -> end(id, now,
                        new Outcome.NotDone<>("A concurrent change of the broker was applied first.")),
                outcome -> end(id, now, outcome.flatMap(after -> swept(id, now, sweep, after))));
        if (!started)
            end(id, now, new Outcome.NotDone<>("A concurrent change of the broker was applied first."));
    }

    private void end(int brokerId, Pending ended, Outcome<BrokerRegistrationResponseData> outcome) {
        pending.remove(brokerId, ended);
        ended.answer(outcome);
    }

    /** Handles the end of the sweep. If an operator has unregistered the broker meanwhile, it has to register again. */
    private Outcome<BrokerRegistrationResponseData> swept(int brokerId, Pending now,
            RegisterBrokerSweep sweep, ClusterImage after) {
        BrokerImage registered = after.brokers().broker(brokerId);
        return registered == null || registered.epoch() != sweep.brokerEpoch()
                ? new Outcome.NotDone<>("The broker was unregistered concurrently.")
                : registered(now.connection, registered, after.endOffset());
    }

    /** Starts the session of a registered broker, and responds. */
    private Outcome<BrokerRegistrationResponseData> registered(@Nullable CallerConnection connection,
            BrokerImage registered, long endOffset) {
        fencing.renewSession(registered, connection, endOffset);
        return new Answered<>(new BrokerRegistrationResponseData().setBrokerEpoch(registered.epoch()));
    }

    /** Returns whether a process is registering with that id; requests of the previous incarnation are refused then. */
    boolean isUnderWay(int brokerId) {
        return pending.containsKey(brokerId);
    }

    void onClosed(CallerConnection connection) {
        for (Pending each : pending.values()) {
            if (connection.equals(each.connection))
                each.connection = null;
        }
    }

    /** Clears the state when this node is no longer active; the controller completes the callbacks. */
    void forget() {
        pending.clear();
    }
}

package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.controller.active.FakeConnection;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A broker process as the controller sees it: registers, and tries again until it succeeds, then sends heartbeats. Its
 * image has all that is committed, unless a test holds it back. Runs on a shard of its own.
 */
final class HeartbeatingBroker {
    static final int HEARTBEAT_MS = 250;
    private static final long HOP_MS = 1;
    private static final long RETRY_MS = 100;

    private final LifecycleFixture fixture;
    private final SimulatedShard shard;
    private final int id;
    private final Uuid incarnation;
    private final List<Errors> refusals = new ArrayList<>();
    private final List<BrokerHeartbeatResponseData> heartbeats = new ArrayList<>();
    private final Map<String, Integer> features = new TreeMap<>(Map.of("metadata.version", 1));
    private FakeConnection connection;
    private long previousEpoch = -1;
    private long epoch = -1;
    private long heldBackBy;
    private final List<Uuid> offline = new ArrayList<>();
    private boolean wantsFence;
    private boolean stops;
    private @Nullable Supplier<StallReport> stalls;
    private OptionalInt capacity = OptionalInt.empty();

    HeartbeatingBroker(LifecycleFixture fixture, int id, int incarnation) {
        this.fixture = fixture;
        this.id = id;
        this.incarnation = new Uuid(id + 1, incarnation);
        shard = fixture.scheduler().shard("broker-" + id + "-" + incarnation);
        connection = new FakeConnection(host(id));
    }

    static String host(int id) {
        return "broker" + id;
    }

    /** Returns the log directory of all processes of that broker. */
    static Uuid directory(int id) {
        return new Uuid(4711, id);
    }

    HeartbeatingBroker start() {
        fixture.ports().set(host(id), ProbeResult.ACCEPTED);
        shard.execute(this::register);
        return this;
    }

    /** As {@link #start}, for a process that has the epoch of the previous one, which stopped cleanly. */
    HeartbeatingBroker startAfter(HeartbeatingBroker before) {
        previousEpoch = before.epoch;
        return start();
    }

    /** Sends the heartbeats of a process that has registered with another controller. */
    HeartbeatingBroker resume(long registeredEpoch) {
        epoch = registeredEpoch;
        fixture.ports().set(host(id), ProbeResult.ACCEPTED);
        shard.execute(this::heartbeat);
        return this;
    }

    private BrokerRegistrationRequestData registration() {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData().setBrokerId(id)
                .setClusterId(fixture.clusterId()).setIncarnationId(incarnation)
                .setLogDirs(List.of(directory(id))).setPreviousBrokerEpoch(previousEpoch);
        request.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT")
                .setHost(host(id)).setPort(9092));
        request.features().add(new BrokerRegistrationRequestData.Feature().setName("node.revision")
                .setMinSupportedVersion((short) 2).setMaxSupportedVersion((short) 2));
        features.forEach((name, level) -> request.features().add(new BrokerRegistrationRequestData.Feature()
                .setName(name).setMinSupportedVersion((short) 1)
                .setMaxSupportedVersion(level.shortValue())));
        return request;
    }

    private void register() {
        FakeConnection by = connection;
        fixture.onController(HOP_MS, () -> fixture.lifecycle().register(by, registration(),
                outcome -> shard.schedule(HOP_MS, () -> registered(outcome))));
    }

    private void registered(Outcome<BrokerRegistrationResponseData> outcome) {
        if (outcome instanceof Answered<BrokerRegistrationResponseData>(var response)) {
            epoch = response.brokerEpoch();
            heartbeat();
            return;
        }
        if (outcome instanceof Outcome.NotDone<BrokerRegistrationResponseData> refused
                && !refused.isRetriable()) {
            assertThat(refused.reason()).isNotEmpty();
            refusals.add(refused.error());
        }
        shard.schedule(RETRY_MS, this::register);
    }

    private void heartbeat() {
        FakeConnection by = connection;
        BrokerHeartbeatRequestData request = new BrokerHeartbeatRequestData().setBrokerId(id)
                .setBrokerEpoch(epoch).setWantFence(wantsFence).setWantShutDown(stops)
                .setCurrentMetadataOffset(fixture.endOffset() - heldBackBy)
                .setOfflineLogDirs(List.copyOf(offline));
        ReplicaCapacityField.add(request, capacity);
        if (stalls != null)
            StallFields.add(request, stalls.get());
        fixture.onController(HOP_MS, () -> fixture.lifecycle().heartbeat(by, request, outcome -> {
            if (outcome instanceof Answered<BrokerHeartbeatResponseData>(var response))
                shard.schedule(HOP_MS, () -> onHeartbeatResponse(response));
        }));
        shard.schedule(HEARTBEAT_MS, this::heartbeat);
    }

    private void onHeartbeatResponse(BrokerHeartbeatResponseData response) {
        heartbeats.add(response);
        if (response.shouldShutDown())
            kill();
    }

    /** Ends the process and its connections. */
    void kill() {
        shard.kill();
        fixture.ports().set(host(id), ProbeResult.REFUSED);
        closeConnection();
    }

    /** Pauses the process: its connections stay open, and its port accepts connections that are never served. */
    void hang() {
        shard.pause();
    }

    void goOn() {
        shard.resume();
    }

    /** Closes its connection; its next heartbeat uses another one. */
    void reconnect() {
        closeConnection();
        connection = new FakeConnection(host(id));
    }

    /** Cuts the machine off: no message arrives, and no connection is closed. */
    void cutOff() {
        fixture.ports().set(host(id), ProbeResult.UNKNOWN);
        shard.pause();
    }

    private void closeConnection() {
        FakeConnection closed = connection;
        fixture.onController(HOP_MS, () -> fixture.lifecycle().onClosed(closed));
    }

    /** Sets whether its heartbeats request to be fenced. */
    void wantsFence(boolean wants) {
        wantsFence = wants;
    }

    /** Reports a log directory as failed in all further heartbeats. */
    void lose(Uuid directory) {
        offline.add(directory);
    }

    /** Reports a capacity in all further heartbeats; empty for a release that reports none. */
    void reportCapacity(OptionalInt replicas) {
        capacity = replicas;
    }

    /** Requests a controlled shutdown in all further heartbeats. */
    void stop() {
        stops = true;
    }

    /** Keeps its image that many entries behind. */
    void holdBack(long entries) {
        heldBackBy = entries;
    }

    boolean isGone() {
        return shard.isDead();
    }

    /** Returns its broker epoch; -1 before it is registered. */
    long epoch() {
        return epoch;
    }

    FakeConnection connection() {
        return connection;
    }

    Uuid incarnation() {
        return incarnation;
    }

    List<Errors> refusals() {
        return refusals;
    }

    List<BrokerHeartbeatResponseData> heartbeats() {
        return heartbeats;
    }

    /** Until this is called, it is a broker of a release without such reports. */
    void reportStalls(Supplier<StallReport> reports) {
        stalls = reports;
    }
}

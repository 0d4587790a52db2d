package io.tidemark.controller.client;

import io.tidemark.common.config.Listener;
import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.AdaptiveTimeouts;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.pull.AuthoritativeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** A broker's controller client and three controllers. Records the events of the broker's session as text. */
final class SessionWorld extends ClientWorld implements SessionListener {
    static final Uuid INCARNATION = new Uuid(5, 11);
    static final Uuid DIRECTORY = new Uuid(6, 11);
    static final Uuid OTHER_DIRECTORY = new Uuid(6, 12);
    static final int HEARTBEAT_MS = 250;
    static final int REGISTRATION_TIMEOUT_MS = 60_000;

    final ScriptedLifecycle lifecycle = new ScriptedLifecycle(log, this);
    final List<String> events = new ArrayList<>();
    /** When each heartbeat that the controllers confirmed was sent. */
    final List<Long> confirmedHeartbeatNanos = new ArrayList<>();

    final VoterAddresses voterAddresses;
    final ControllerClient client;
    Runnable stored = () -> {};

    SessionWorld(long seed, String clusterId) {
        super(seed);
        ClientEnvironment environment = new ClientEnvironment(shard,
                new AdaptiveTimeouts(calls, scheduler.clock(), () -> 0), scheduler.clock(),
                random.fork("client"),
                process.pool("pool", 1, 10, 3), faults);
        List<Listener> listeners = List.of(
                new Listener("PLAINTEXT", SecurityProtocol.PLAINTEXT, "broker", 9092));
        BrokerDescription broker = new BrokerDescription(BROKER, INCARNATION, listeners, Optional.of("r1"),
                List.of(DIRECTORY, OTHER_DIRECTORY), BrokerDescription.UNCLEAN_SHUTDOWN);
        List<Voter> voters = List.of(new Voter(1, "c1", 9093), new Voter(2, "c2", 9093),
                new Voter(3, "c3", 9093));
        voterAddresses = new VoterAddresses(voters, List.of(), List.of("CONTROLLER"));
        client = new ControllerClient(environment, broker, clusterId, voterAddresses,
                new SessionTiming(HEARTBEAT_MS, REGISTRATION_TIMEOUT_MS), deltas::add, this);
        for (int id = 1; id <= 3; id++)
            start(id);
    }

    void start(int id) {
        start(id, log.endOffset()).forwards = (request, reply) -> lifecycle.onForward(id, request, reply);
    }

    @Override
    void kill(int id) {
        super.kill(id);
        controllers.remove(id);
    }

    void commit(AuthoritativeLog.Entry entry) {
        controllers.values().stream().filter(each -> each.isActive && each.epoch() == log.image().epoch())
                .forEach(each -> each.catchUp(entry.offset() + 1));
    }

    void begin() {
        shard.run(client::start);
    }

    void ready() {
        shard.run(client::ready);
    }

    /** Starts the broker and runs until it is unfenced. */
    void beginAndRun() {
        begin();
        ready();
        until(SessionState.Running.class, 1_000);
    }

    SessionState state() {
        return shard.call(client::state);
    }

    void until(Class<? extends SessionState> state, long limitMs) {
        scheduler.runUntil("it is " + state.getSimpleName(), () -> state.isInstance(state()), limitMs,
                MAX_STEPS);
    }

    void untilHeartbeatAt(int controller, long limitMs) {
        int before = lifecycle.heartbeats.size();
        scheduler.runUntil("a heartbeat came to " + controller,
                () -> lifecycle.heartbeats.stream().skip(before)
                        .anyMatch(each -> each.controller() == controller),
                limitMs, MAX_STEPS);
    }

    @Override
    public void onClusterId(String clusterId, Runnable onceStored) {
        events.add("cluster " + clusterId);
        stored = onceStored;
    }

    @Override
    public void onRegistered(long brokerEpoch) {
        events.add("registered " + brokerEpoch);
    }

    @Override
    public void onUnfenced(long brokerEpoch) {
        events.add("unfenced " + brokerEpoch);
    }

    @Override
    public void onHeartbeatConfirmed(long sentNanos, LeaseTerms terms) {
        confirmedHeartbeatNanos.add(sentNanos);
        if (terms.doubtMs() > 0 && !terms.equals(LeaseTerms.NONE))
            events.add("in doubt for " + terms.doubtMs());
    }

    @Override
    public void onFenced(long brokerEpoch) {
        events.add("fenced " + brokerEpoch);
    }

    @Override
    public void onShutdownAllowed(boolean agreed) {
        events.add("may stop " + agreed);
    }

    @Override
    public void onFatal(String sentence) {
        events.add("fatal: " + sentence);
    }
}

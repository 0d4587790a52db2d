package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.LogEndField;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.client.SessionState.Registered;
import io.tidemark.controller.client.SessionState.Registering;
import io.tidemark.controller.client.SessionState.Running;
import io.tidemark.controller.client.SessionState.ShuttingDown;
import io.tidemark.controller.client.SessionState.Starting;
import io.tidemark.controller.client.SessionState.Stopped;
import io.tidemark.controller.client.SessionState.WithEpoch;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's session with the controllers: registers the broker, sends its heartbeats, reports whether it is fenced,
 * and requests a controlled shutdown. See {@link SessionState} for the states. Confined to one shard.
 *
 * <p>One call is in flight at a time. A heartbeat is sent every interval, and at once when it has something to report:
 * another controller is active, the image has advanced while the broker is fenced, or the broker has become ready or
 * is shutting down. A controller that does not respond within a fraction of a second is suspected.
 *
 * <p>When a controller does not know this broker's epoch, the metadata decides: if another process has registered or
 * the broker was unregistered, this process must end; if this process itself was registered twice, it registers again;
 * if the metadata does not show the reason yet, it waits.
 */
final class ControllerSession {
    /** The first pause after a failed registration, in milliseconds; and the maximum. */
    static final int FIRST_RETRY_MS = 20;
    static final int MAX_RETRY_MS = 500;

    /**
     * The timeout of a registration, in milliseconds: the controller first completes the removal of the previous one.
     */
    static final int REGISTRATION_TIMEOUT_MS = 10_000;

    /**
     * How long a broker that is shutting down waits when no controller responds, in addition to the heartbeat
     * interval, in milliseconds: longer than it takes another controller to become active.
     */
    static final int SHUTDOWN_SILENCE_MS = 2_500;

    /** The minimum time between two heartbeats, in milliseconds. */
    static final int MIN_HEARTBEAT_GAP_MS = 20;

    /** The heartbeat interval while the controller compares the brokers, since one of them has stalled. */
    private static final int COMPARISON_INTERVAL_MS = 100;

    /** The timeout of a heartbeat or a hello, in milliseconds. */
    private static final int HEARTBEAT_TIMEOUT_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(ControllerSession.class);

    private final Shard shard;
    private final ControllerChannel channel;
    private final BrokerDescription broker;
    private final SessionTiming timing;
    private final SessionListener listener;
    private final Consumer<String> onFatal;
    private final WatchedCall call;
    private final Backoff backoff;
    private final Clock clock;
    private SessionState state = new Starting();
    private String clusterId;
    private ClusterImage image = ClusterImage.EMPTY;
    private Shard.Timer nextTimer = () -> {};
    private Shard.Timer deadlineTimer = () -> {};
    private Shard.Timer silenceTimer = () -> {};
    private String lastError = "the active controller did not respond";
    private boolean ready;
    private boolean epochUnknown;
    private LogDirectoryStatus logDirectoryStatus = LogDirectoryStatus.NO_FAILURES;
    private DirectoryAssignmentReporter reporter;
    private Supplier<OptionalInt> replicaCapacity = OptionalInt::empty;
    private StallSource stalls = StallReport::getDefaultInstance;

    /** Shorter than the configured one if the controller's session requires that. */
    private long heartbeatIntervalMs;
    private long heartbeatSentNanos;
    private boolean isHeartbeatUrgent;

    /** Whether the last heartbeat got no response, or was declined. */
    private boolean isHeartbeatLost;

    /** Whether the controller compares the brokers now, and so needs frequent reports. */
    private boolean isCompared;

    /**
     * Creates the session of a broker that has not started yet.
     *
     * @param clusterId the cluster id in its log directories; empty if there is none yet
     * @param onFatal stops the whole client, and then tells the listener
     */
    ControllerSession(Shard shard, Clock clock, Randomness randomness, ControllerChannel channel,
            BrokerDescription broker, String clusterId, SessionTiming timing, SessionListener listener,
            Consumer<String> onFatal) {
        this.shard = shard;
        this.clock = clock;
        this.channel = channel;
        this.broker = broker;
        this.clusterId = clusterId;
        this.timing = timing;
        this.listener = listener;
        this.onFatal = onFatal;
        call = new WatchedCall(shard, channel);
        backoff = new Backoff(randomness, FIRST_RETRY_MS, MAX_RETRY_MS);
        heartbeatIntervalMs = timing.heartbeatIntervalMs();
        reporter = new DirectoryAssignmentReporter(broker.nodeId(), logDirectoryStatus, (_, _, _) -> {});
        channel.addListener(_ -> onControllerFound());
    }

    SessionState state() {
        return state;
    }

    /** Reports failed log directories to the controllers from now on. */
    void watch(LogDirectoryStatus directories, DirectoryAssignmentReporter.Sender sender) {
        shard.requireOwner(this);
        logDirectoryStatus = directories;
        reporter = new DirectoryAssignmentReporter(broker.nodeId(), directories, sender);
    }

    void reportCapacity(IntSupplier replicas) {
        replicaCapacity = () -> OptionalInt.of(replicas.getAsInt());
    }

    void reportStalls(StallSource source) {
        stalls = source;
    }

    /** The cluster id; empty until it is known. */
    String clusterId() {
        return clusterId;
    }

    /** Starts the registration. */
    void start() {
        shard.requireOwner(this);
        if (!clusterId.isEmpty())
            state = new Registering();
        startDeadline();
        sendNext();
    }

    /** Called when the broker can serve clients: it then requests to be unfenced. */
    void ready() {
        shard.requireOwner(this);
        ready = true;
        heartbeatSoon();
    }

    /**
     * Starts a controlled shutdown: {@link SessionListener#onShutdownAllowed} follows.
     *
     * @param timeoutMs the maximum time to wait for the controllers' agreement while they respond
     */
    void beginShutdown(long timeoutMs) {
        shard.requireOwner(this);
        if (state instanceof ShuttingDown || state instanceof Stopped)
            return;
        boolean mayLead = state instanceof Running || isUnfenced(image);
        if (mayLead && state instanceof WithEpoch known)
            shutDown(known.epoch(), timeoutMs);
        else
            completeShutdown(true);
    }

    private void shutDown(long epoch, long timeoutMs) {
        enter(new ShuttingDown(epoch));
        epochUnknown = false;
        deadlineTimer.cancel();
        deadlineTimer = shard.schedule(timeoutMs, () -> completeShutdown(false));
        restartSilenceTimer();
        heartbeatSoon();
    }

    /**
     * Restarts the timer that ends the shutdown when no controller responds. Controllers that respond may use the
     * whole timeout; a quorum without a majority never does.
     */
    private void restartSilenceTimer() {
        silenceTimer.cancel();
        silenceTimer = shard.schedule(SHUTDOWN_SILENCE_MS + timing.heartbeatIntervalMs(),
                () -> completeShutdown(false));
    }

    /** Stops without calling the listener. */
    void close() {
        shard.requireOwner(this);
        stop("closed");
    }

    /** Called when the broker's image has advanced. */
    void onImage(ClusterImage latest) {
        boolean becameFenced = isUnfenced(image) && !isUnfenced(latest);
        image = latest;
        String imageClusterId = latest.clusterId();
        if (!imageClusterId.isEmpty() && !clusterId.isEmpty() && !imageClusterId.equals(clusterId))
            fail("The controllers belong to cluster " + imageClusterId
                    + ", this broker belongs to cluster "
                    + clusterId
                    + ".");
        else if (becameFenced && state instanceof ShuttingDown)
            completeShutdown(true);
        else if (needsOffsetReport())
            heartbeatSoon();
    }

    private boolean isUnfenced(ClusterImage as) {
        BrokerImage self = as.brokers().broker(broker.nodeId());
        return self != null && !self.isFenced();
    }

    /** Whether the controllers are waiting for this broker to reach a metadata offset. */
    private boolean needsOffsetReport() {
        return state instanceof ShuttingDown || (ready && state instanceof Registered);
    }

    private void onControllerFound() {
        backoff.reset();
        isHeartbeatLost = false; // its response has arrived, so no hello is needed
        call.abandon();
        sendNext();
    }

    /**
     * Sends the request that the current state requires, unless a call is in flight or no active controller is known.
     */
    private void sendNext() {
        nextTimer.cancel();
        if (call.isUnderWay() || channel.active().isEmpty())
            return;
        switch (state) {
            case Starting _ -> requestClusterId();
            case Registering _ -> register();
            case Registered(long epoch) -> heartbeat(epoch, false);
            case Running(long epoch) -> heartbeat(epoch, false);
            case ShuttingDown(long epoch) -> heartbeat(epoch, true);
            case Stopped _ -> {
                // Nothing to send.
            }
        }
    }

    private void scheduleNext(long ms) {
        nextTimer.cancel();
        nextTimer = shard.schedule(ms, this::sendNext);
    }

    private void retry(String error) {
        lastError = error;
        scheduleNext(backoff.nextMs());
    }

    private void sendHello(Consumer<Outcome<Message>> callback) {
        call.send(HelloRequest.newBuilder().setNodeId(broker.nodeId()).build(), HEARTBEAT_TIMEOUT_MS,
                callback);
    }

    // ---- the cluster id

    private void requestClusterId() {
        sendHello(outcome -> {
            if (outcome instanceof Outcome.Answered<Message>(HelloResponse hello)
                    && !hello.getClusterId().isEmpty())
                onClusterIdFound(hello.getClusterId());
            else
                retry("the controllers did not report their cluster id: " + outcome);
        });
    }

    private void onClusterIdFound(String id) {
        if (!clusterId.isEmpty())
            return;
        clusterId = id;
        listener.onClusterId(id, () -> {
            shard.requireOwner(this);
            if (state instanceof Starting) {
                enter(new Registering());
                sendNext();
            }
        });
    }

    // ---- registration

    private void startDeadline() {
        deadlineTimer.cancel();
        deadlineTimer = shard.schedule(timing.registrationTimeoutMs(),
                () -> fail("Broker %d failed to register within %d ms: %s".formatted(broker.nodeId(),
                        timing.registrationTimeoutMs(),
                        withFullStop(channel.active().isEmpty() ? channel.lastError() : lastError))));
    }

    private static String withFullStop(String sentence) {
        return sentence.endsWith(".") || sentence.endsWith("?") ? sentence : sentence + ".";
    }

    private void register() {
        call.send(KafkaCall.REGISTRATION.request(broker.registration(clusterId)), REGISTRATION_TIMEOUT_MS,
                outcome -> {
                    switch (outcome) {
                        case Outcome.Answered<Message>(Message response) ->
                            onRegistration((ForwardResponse) response);
                        case Outcome.NotDone<Message> declined when !declined.isRetriable() ->
                            fail("The active controller cannot parse this broker's requests; it runs an incompatible version: "
                                    + declined.reason());
                        case Outcome.NotDone<Message>(_, String reason) -> retry(reason);
                        case Outcome.Unknown<Message>(_, String reason) -> retry(reason);
                    }
                });
    }

    private void onRegistration(ForwardResponse answer) {
        BrokerRegistrationResponseData response;
        try {
            response = KafkaCall.REGISTRATION.response(answer.getBody(),
                    BrokerRegistrationResponseData.class);
        } catch (MalformedFrame e) {
            retry("failed to parse the response: " + e.getMessage());
            return;
        }
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE)
            registered(response.brokerEpoch());
        else
            onRefused(error, answer.getComplaint());
    }

    private void registered(long epoch) {
        deadlineTimer.cancel();
        backoff.reset();
        epochUnknown = false;
        enter(new Registered(epoch));
        listener.onRegistered(epoch);
        sendNext();
    }

    /** @param complaint the controller's description for the operator, in whole sentences */
    private void onRefused(Errors error, String complaint) {
        String why = complaint.isEmpty() ? "the controllers responded with " + error + "." : complaint;
        switch (error) {
            case INCONSISTENT_CLUSTER_ID, INVALID_REGISTRATION, INVALID_REQUEST, UNSUPPORTED_VERSION,
                    CLUSTER_AUTHORIZATION_FAILED ->
                fail("Broker " + broker.nodeId() + " cannot register: " + why);
            default -> {
                if (!why.equals(lastError))
                    LOG.warn("Failed to register broker {}; retrying: {}", broker.nodeId(), why);
                retry(why);
            }
        }
    }

    // ---- heartbeats

    /** Sends the next heartbeat as soon as possible, since there is something to report. */
    private void heartbeatSoon() {
        if (!(state instanceof WithEpoch))
            return;
        isHeartbeatUrgent = true;
        scheduleHeartbeatIfIdle();
    }

    private void scheduleHeartbeatIfIdle() {
        if (call.isUnderWay())
            return;
        long sinceMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - heartbeatSentNanos);
        long usualMs = isCompared ? Math.min(heartbeatIntervalMs, COMPARISON_INTERVAL_MS)
                : heartbeatIntervalMs;
        scheduleNext(Math.max(0, (isHeartbeatUrgent ? MIN_HEARTBEAT_GAP_MS : usualMs) - sinceMs));
    }

    private long heartbeatRetryMs() {
        return Math.min(backoff.nextMs(), heartbeatIntervalMs);
    }

    private void heartbeat(long epoch, boolean wantShutDown) {
        Set<Uuid> offline = logDirectoryStatus.offline();
        if (!offline.isEmpty() && offline.containsAll(broker.logDirectories())) {
            fail("All log directories of broker " + broker.nodeId()
                    + " have failed; see the log for the cause.");
            return;
        }
        if (isHeartbeatLost) {
            checkResponsesArrive();
            return;
        }
        StallReport report = stalls.report();
        if (report == null) {
            scheduleNext(MIN_HEARTBEAT_GAP_MS);
            return;
        }
        isHeartbeatUrgent = false;
        heartbeatSentNanos = clock.monotonicNanos();
        BrokerHeartbeatRequestData request = heartbeatRequest(epoch, wantShutDown, offline);
        StallFields.add(request, report);
        call.send(KafkaCall.HEARTBEAT.request(request), HEARTBEAT_TIMEOUT_MS, outcome -> {
            isHeartbeatLost = !(outcome instanceof Outcome.Answered);
            if (outcome instanceof Outcome.Answered<Message>(ForwardResponse response))
                onHeartbeatResponse(epoch, response);
            else
                scheduleNext(heartbeatRetryMs());
        });
    }

    /**
     * A broker whose requests arrive, but which receives no responses, must not keep its leaderships. So a lost
     * heartbeat is followed by a hello, which does not count as a heartbeat.
     */
    private void checkResponsesArrive() {
        sendHello(outcome -> {
            isHeartbeatLost = !(outcome instanceof Outcome.Answered);
            scheduleNext(isHeartbeatLost ? heartbeatRetryMs() : 0);
        });
    }

    private BrokerHeartbeatRequestData heartbeatRequest(long epoch, boolean wantShutDown, Set<Uuid> offline) {
        reporter.reportMissing(image, epoch);
        BrokerHeartbeatRequestData request = new BrokerHeartbeatRequestData()
                .setBrokerId(broker.nodeId())
                .setBrokerEpoch(epoch)
                .setCurrentMetadataOffset(image.endOffset())
                .setWantFence(!ready || reporter.mustStayFenced())
                .setWantShutDown(wantShutDown)
                .setOfflineLogDirs(List.copyOf(offline));
        LogEndField.add(request, logDirectoryStatus.logEnds());
        ReplicaCapacityField.add(request, replicaCapacity.get());
        return request;
    }

    private void onHeartbeatResponse(long epoch, ForwardResponse forwarded) {
        backoff.reset();
        try {
            BrokerHeartbeatResponseData response = KafkaCall.HEARTBEAT.response(forwarded.getBody(),
                    BrokerHeartbeatResponseData.class);
            heartbeatIntervalMs = Math.min(timing.heartbeatIntervalMs(),
                    LeaseTerms.longestIntervalMs(LeaseTerms.read(response).sessionMs()));
            isCompared = StallFields.wantsProbe(response);
            if (isCompared)
                stalls.probeDisks();
            onHeartbeat(epoch, response);
        } catch (MalformedFrame e) {
            LOG.warn("Failed to parse a heartbeat response", e);
        }
        scheduleHeartbeatIfIdle();
    }

    private void onHeartbeat(long epoch, BrokerHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        switch (error) {
            case NONE -> onState(response);
            case STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED -> onEpochUnknown(epoch, error);
            default -> LOG.warn("Heartbeat failed with {}", error);
        }
    }

    private void onState(BrokerHeartbeatResponseData response) {
        if (state instanceof ShuttingDown)
            restartSilenceTimer();
        if (epochUnknown) {
            epochUnknown = false;
            deadlineTimer.cancel();
        }
        if (!response.isFenced())
            listener.onHeartbeatConfirmed(heartbeatSentNanos, LeaseTerms.read(response));
        if (state instanceof Registered(long epoch) && !response.isFenced()) {
            enter(new Running(epoch));
            listener.onUnfenced(epoch);
        } else if (state instanceof Running(long epoch) && response.isFenced()) {
            enter(new Registered(epoch));
            listener.onFenced(epoch);
            heartbeatSoon();
        } else if (state instanceof ShuttingDown && response.shouldShutDown())
            completeShutdown(true);
    }

    private void onEpochUnknown(long epoch, Errors error) {
        if (state instanceof ShuttingDown) {
            completeShutdown(false);
            return;
        }
        BrokerImage registered = image.brokers().broker(broker.nodeId());
        if (registered == null && image.brokers().lastEpoch() >= epoch)
            fail("Broker %d, with epoch %d, was unregistered.".formatted(broker.nodeId(), epoch));
        else if (registered == null || registered.epoch() <= epoch)
            awaitMetadata(error);
        else if (registered.incarnationId().equals(broker.incarnationId()))
            registerAgain();
        else
            fail("Another process registered as broker %d, with epoch %d; this one had epoch %d."
                    .formatted(broker.nodeId(), registered.epoch(), epoch));
    }

    /** Waits for the metadata to show why the epoch is unknown; the session fails if it does not in time. */
    private void awaitMetadata(Errors error) {
        if (epochUnknown)
            return;
        LOG.warn("The active controller rejected the epoch of broker {} ({})", broker.nodeId(), error);
        epochUnknown = true;
        lastError = "the active controller rejects heartbeats with " + error;
        startDeadline();
    }

    private void registerAgain() {
        if (state instanceof Running(long epoch))
            listener.onFenced(epoch);
        enter(new Registering());
        startDeadline();
        sendNext();
    }

    // ---- the end

    private void completeShutdown(boolean agreed) {
        stop(agreed ? "the controllers approved the shutdown"
                : "the controllers did not approve the shutdown in time");
        listener.onShutdownAllowed(agreed);
    }

    private void fail(String sentence) {
        if (state instanceof Stopped)
            return;
        stop(sentence);
        onFatal.accept(sentence);
    }

    private void stop(String why) {
        enter(new Stopped(why));
        call.abandon();
        nextTimer.cancel();
        deadlineTimer.cancel();
        silenceTimer.cancel();
    }

    private void enter(SessionState newState) {
        LOG.info("Broker {} changed state from {} to {}", broker.nodeId(), describe(state),
                describe(newState));
        state = newState;
    }

    private static String describe(SessionState state) {
        return state.getClass().getSimpleName() + switch (state) {
            case SessionState.WithEpoch registered -> " (epoch " + registered.epoch() + ")";
            case Stopped(String why) -> " (" + why + ")";
            case Starting _ -> "";
            case Registering _ -> "";
        };
    }
}

package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the heartbeats of a {@link ControllerSession}, and decides when the next one is due. After a heartbeat without
 * a response a hello is sent first: a broker whose requests arrive, but which receives no responses, must not keep its
 * leaderships. Confined to the session's shard.
 */
final class HeartbeatPacer {
    /** The minimum time between two heartbeats, in milliseconds. */
    static final int MIN_GAP_MS = 20;

    /** The interval while the controller compares the brokers, since one of them has stalled. */
    static final int COMPARISON_INTERVAL_MS = 100;

    /** The timeout of a heartbeat or a hello, in milliseconds. */
    static final int TIMEOUT_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatPacer.class);

    private final int nodeId;
    private final long configuredIntervalMs;
    private final Clock clock;
    private final WatchedCall call;
    private final Backoff backoff;
    private final LongConsumer scheduleNext;
    private StallSource stalls = StallReport::getDefaultInstance;
    /** Whether the controller compares the brokers now, and so needs frequent reports. */
    private boolean isCompared;
    /** Shorter than the configured one if the controller's session requires that. */
    private long intervalMs;
    private long sentNanos;
    private boolean isUrgent;

    /** Whether the last heartbeat got no response, or was declined. */
    private boolean isLost;

    /** @param scheduleNext sets the delay until the session's next request, in milliseconds */
    HeartbeatPacer(int nodeId, long intervalMs, Clock clock, WatchedCall call, Backoff backoff,
            LongConsumer scheduleNext) {
        this.nodeId = nodeId;
        this.intervalMs = intervalMs;
        configuredIntervalMs = intervalMs;
        this.clock = clock;
        this.call = call;
        this.backoff = backoff;
        this.scheduleNext = scheduleNext;
    }

    void reportStalls(StallSource source) {
        stalls = source;
    }

    /** Sends a heartbeat, or the hello that must precede it. Only a response that can be parsed is passed on. */
    void send(Supplier<BrokerHeartbeatRequestData> request, Consumer<BrokerHeartbeatResponseData> callback) {
        if (isLost) {
            sendHello();
            return;
        }
        StallReport report = stalls.report();
        if (report == null) {
            scheduleNext.accept(MIN_GAP_MS);
            return;
        }
        isUrgent = false;
        sentNanos = clock.monotonicNanos();
        BrokerHeartbeatRequestData heartbeat = request.get();
        StallFields.add(heartbeat, report);
        call.send(KafkaCall.HEARTBEAT.request(heartbeat), TIMEOUT_MS, outcome -> {
            isLost = !(outcome instanceof Outcome.Answered);
            if (outcome instanceof Outcome.Answered<Message>(ForwardResponse response))
                onResponse(response, callback);
            else
                scheduleNext.accept(retryMs());
        });
    }

    /** Sends a hello, which shows whether responses arrive but does not count as a heartbeat. */
    private void sendHello() {
        call.send(HelloRequest.newBuilder().setNodeId(nodeId).build(), TIMEOUT_MS, outcome -> {
            isLost = !(outcome instanceof Outcome.Answered);
            scheduleNext.accept(isLost ? retryMs() : 0);
        });
    }

    private void onResponse(ForwardResponse response, Consumer<BrokerHeartbeatResponseData> callback) {
        backoff.reset();
        try {
            BrokerHeartbeatResponseData answer = KafkaCall.HEARTBEAT.response(response.getBody(),
                    BrokerHeartbeatResponseData.class);
            intervalMs = Math.min(configuredIntervalMs,
                    LeaseTerms.longestIntervalMs(LeaseTerms.read(answer).sessionMs()));
            isCompared = StallFields.wantsProbe(answer);
            if (isCompared)
                stalls.probeDisks();
            callback.accept(answer);
        } catch (MalformedFrame e) {
            LOG.warn("Failed to parse a heartbeat response", e);
        }
        scheduleIfIdle();
    }

    /** Sends the next heartbeat as soon as possible, since there is something to report. */
    void expedite() {
        isUrgent = true;
        scheduleIfIdle();
    }

    private void scheduleIfIdle() {
        if (call.isUnderWay())
            return;
        long sinceMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - sentNanos);
        long usualMs = isCompared ? Math.min(intervalMs, COMPARISON_INTERVAL_MS) : intervalMs;
        scheduleNext.accept(Math.max(0, (isUrgent ? MIN_GAP_MS : usualMs) - sinceMs));
    }

    private long retryMs() {
        return Math.min(backoff.nextMs(), intervalMs);
    }

    /** Called when a controller was found: its response has arrived, so no hello is needed. */
    void onControllerFound() {
        isLost = false;
    }

    /** Returns when the last heartbeat was sent, as a monotonic time. */
    long sentNanos() {
        return sentNanos;
    }
}

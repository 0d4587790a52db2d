package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.tidemark.broker.net.TestNetwork.ReceivedRequest;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.SimulatedClock;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class MutedConnectionTest {
    private static final int MUTED_MS = 600;

    /** So short that an idle connection would be closed while this one is muted. */
    private static final int MAX_IDLE_MS = 200;
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);

    private static byte[] metadata(int correlationId) {
        return RawClient.frame(ApiKeys.METADATA, (short) 12, correlationId, new MetadataRequestData());
    }

    private static void mute(ReceivedRequest request, long ms) {
        request.connection().shard().execute(() -> request.connection().muteFor(ms, () -> false));
    }

    @Test
    void theResponseIsSentAndFurtherRequestsWait() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE);
                RawClient client = network.client()) {
            client.send(metadata(1));
            ReceivedRequest first = network.request(0);
            long beganNanos = SystemClock.INSTANCE.monotonicNanos();
            mute(first, MUTED_MS);
            first.responder().respond(new MetadataResponseData());
            assertThat(client.receiveCorrelationId()).isEqualTo(1);
            client.send(metadata(2));
            client.send(metadata(3));
            network.request(2);
            assertThat(SystemClock.INSTANCE.monotonicNanos() - beganNanos)
                    .isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(MUTED_MS));
            network.requests.subList(1, 3)
                    .forEach(each -> each.responder().respond(new MetadataResponseData()));
            assertThat(client.receiveCorrelationId()).isEqualTo(2);
        }
    }

    @Test
    void aClientThatDisconnectsIsNoticedAndItsRequestsAreHandled() throws Exception {
        assumeTrue(Epoll.isAvailable(), "Only epoll reports the end of a connection that is not read.");
        try (TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE)) {
            try (RawClient client = network.client()) {
                client.send(metadata(1));
                mute(network.request(0), TimeUnit.HOURS.toMillis(1));
                network.requests.getFirst().responder().respond(new MetadataResponseData());
                assertThat(client.receiveCorrelationId()).isEqualTo(1);
                client.send(metadata(2));
                client.send(metadata(3));
            }
            Waits.until("the connection has ended", () -> network.ended.get() == 1);
            assertThat(network.requests).hasSize(3);
            for (ReceivedRequest each : network.requests.subList(1, 3))
                each.responder().respondNothing();
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void theMuteDoesNotCountAsIdle() throws Exception {
        SimulatedClock clock = new SimulatedClock();
        NetLimits limits = new NetLimits(1 << 20, 4 << 20, MAX_IDLE_MS, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, Integer.MAX_VALUE, 1, clock);
                RawClient client = network.client()) {
            client.send(metadata(1));
            mute(network.request(0), MUTED_MS);
            network.requests.getFirst().responder().respond(new MetadataResponseData());
            assertThat(client.receiveCorrelationId()).isEqualTo(1);
            clock.advanceMs(TimeUnit.HOURS.toMillis(1));
            client.send(metadata(2));
            network.request(1).responder().respond(new MetadataResponseData());
            assertThat(client.receiveCorrelationId()).isEqualTo(2);
        }
    }
}

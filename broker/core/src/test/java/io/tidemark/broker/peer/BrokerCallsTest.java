package io.tidemark.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** Sends requests to broker 2, at most two at a time; the test plays the network. */
class BrokerCallsTest {
    private static final int PEER = 2;
    private static final int TIMEOUT_MS = 1_000;
    private static final int MAX_IN_FLIGHT = 2;
    private static final String NOTHING = "nothing";

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final List<Link> links = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final BrokerCalls calls = new BrokerCalls(shard, _ -> address(), (_, host, _, listener) -> {
        links.add(new Link(host, listener));
        return links.getLast();
    });
    private String host = "two";

    private Optional<Listener> address() {
        return host.isEmpty() ? Optional.empty()
                : Optional.of(Listener.newBuilder().setHost(host).setPort(9092).build());
    }

    /** A connection that the test opens and answers. */
    private static final class Link implements RequestLink {
        private final String to;
        private final BrokerLink.Listener listener;
        private final Queue<Consumer<ApiMessage>> pending = new ArrayDeque<>();
        private boolean isConnected;
        private boolean isClosed;

        Link(String to, BrokerLink.Listener listener) {
            this.to = to;
            this.listener = listener;
        }

        @Override
        public boolean isConnected() {
            return isConnected;
        }

        @Override
        public boolean canSend() {
            return isConnected && pending.size() < MAX_IN_FLIGHT;
        }

        @Override
        public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
            assertThat(canSend()).isTrue();
            pending.add(response);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private void send(String name) {
        calls.send(PEER, (short) 0, new ApiVersionsRequestData(), TIMEOUT_MS,
                answer -> results.add(name + ": " + (answer == null ? NOTHING : "answer")));
        passMs(0);
    }

    private void connect() {
        Link link = links.getLast();
        link.isConnected = true;
        shard.run(link.listener::onConnected);
    }

    private void answer() {
        shard.run(() -> links.getLast().pending.remove().accept(new ApiVersionsResponseData()));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 100_000);
    }

    @Test
    void requestsWaitForTheConnectionAndForAFreeSlot() {
        send("a");
        send("b");
        send("c");
        assertThat(links).hasSize(1);
        connect();
        assertThat(links.getLast().pending).hasSize(MAX_IN_FLIGHT);
        answer();
        assertThat(links.getLast().pending).hasSize(MAX_IN_FLIGHT);
        answer();
        answer();
        assertThat(results).containsExactly("a: answer", "b: answer", "c: answer");
        passMs(2 * TIMEOUT_MS);
        assertThat(results).hasSize(3);
        assertThat(links.getLast().isClosed).isFalse();
    }

    @Test
    void closedConnectionFailsAllRequestsAndTheNextOneOpensAnother() {
        send("a");
        connect();
        send("b");
        send("c");
        shard.run(() -> links.getLast().listener.onClosed("gone"));
        assertThat(results).containsExactly("a: nothing", "b: nothing", "c: nothing");
        send("d");
        assertThat(links).hasSize(2);
        connect();
        answer();
        assertThat(results).last().isEqualTo("d: answer");
    }

    @Test
    void silentConnectionIsClosed() {
        send("a");
        connect();
        passMs(TIMEOUT_MS / 2);
        send("b");
        passMs(TIMEOUT_MS / 2 + 1);
        assertThat(results).containsExactly("a: nothing", "b: nothing");
        assertThat(links.getLast().isClosed).isTrue();
        send("c");
        assertThat(links).hasSize(2);
    }

    @Test
    void slowConnectionStaysOpenAndItsLateResponsesAreDropped() {
        send("a");
        send("b");
        connect();
        passMs(TIMEOUT_MS / 2);
        answer();
        passMs(TIMEOUT_MS);
        assertThat(results).containsExactly("a: answer", "b: nothing");
        assertThat(links.getLast().isClosed).isFalse();
        send("c");
        answer();
        answer();
        assertThat(results).containsExactly("a: answer", "b: nothing", "c: answer");
    }

    @Test
    void changedAddressOpensANewConnection() {
        send("a");
        connect();
        host = "elsewhere";
        send("b");
        assertThat(results).containsExactly("a: nothing");
        assertThat(links.getFirst().isClosed).isTrue();
        assertThat(links.getLast().to).isEqualTo("elsewhere");
        host = "";
        send("c");
        assertThat(results).containsExactly("a: nothing", "b: nothing", "c: nothing");
        assertThat(links).hasSize(2);
    }

    @Test
    void requestsToARemovedBrokerFailSoon() {
        send("a");
        connect();
        host = "";
        passMs(BrokerCalls.ADDRESS_CHECK_MS);
        assertThat(results).containsExactly("a: nothing");
        assertThat(links.getLast().isClosed).isTrue();
    }

    @Test
    void numberOfUnsentRequestsIsLimited() {
        for (int i = 0; i < PendingCalls.MAX_UNSENT; i++)
            send("waits");
        assertThat(results).isEmpty();
        send("one more");
        assertThat(results).containsExactly("one more: nothing");
    }

    @Test
    void closeFailsPendingAndLaterRequests() {
        send("a");
        shard.run(calls::close);
        send("b");
        assertThat(results).containsExactly("a: nothing", "b: nothing");
        assertThat(links).hasSize(1);
    }
}

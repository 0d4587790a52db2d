package io.tidemark.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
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
        private final List<ApiMessage> requests = new ArrayList<>();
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
            requests.add(request);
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
        for (int i = 0; i < BrokerCalls.MAX_UNSENT; i++)
            send("waits");
        assertThat(results).isEmpty();
        send("one more");
        assertThat(results).containsExactly("one more: nothing");
    }

    @Test
    void backlogOfMarkersIsMerged() {
        assertMerged(2,
                ids -> new WriteTxnMarkersRequestData()
                        .setMarkers(ids.mapToObj(id -> new WritableTxnMarker().setProducerId(id)).toList()),
                ids -> new WriteTxnMarkersResponseData()
                        .setMarkers(ids.mapToObj(id -> new WritableTxnMarkerResult().setProducerId(id))
                                .toList()));
    }

    @Test
    void backlogOfAdditionsToTransactionsIsMerged() {
        assertMerged(5, ids -> additions(ids.mapToObj(id -> "t" + id)), ids -> {
            AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData()
                    .setErrorCode((short) 1);
            ids.forEach(id -> response.resultsByTransaction()
                    .add(new AddPartitionsToTxnResult().setTransactionalId("t" + id)));
            return response;
        });
    }

    private static AddPartitionsToTxnRequestData additions(Stream<String> ids) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        ids.forEach(
                id -> request.transactions().add(new AddPartitionsToTxnTransaction().setTransactionalId(id)));
        return request;
    }

    /** Sends two calls for each of 50 transactions, which must not share a request. */
    private void assertMerged(int version, Function<IntStream, ApiMessage> request,
            Function<IntStream, ApiMessage> response) {
        List<@Nullable ApiMessage> responses = new ArrayList<>();
        for (int i = 0; i < 100; i++)
            calls.send(PEER, (short) version, request.apply(IntStream.of(i / 2)), TIMEOUT_MS, responses::add);
        passMs(0);
        connect();
        ApiMessage all = request.apply(IntStream.range(0, 50));
        assertThat(links.getLast().requests).containsExactly(all, all);

        shard.run(() -> links.getLast().pending.remove()
                .accept(response.apply(IntStream.range(0, 50).map(id -> 49 - id))));
        assertThat(responses)
                .isEqualTo(IntStream.range(0, 50).mapToObj(id -> response.apply(IntStream.of(id))).toList());
        shard.run(calls::close);
        assertThat(responses.subList(50, responses.size())).hasSize(50).containsOnlyNulls();
    }

    @Test
    void sizeOfAMergedRequestIsLimited() {
        String quarter = "t".repeat(RequestQueue.FULL_MERGED_BYTES / 4);
        for (int i = 0; i < 50; i++)
            calls.send(PEER, (short) 5, additions(Stream.of(quarter + i)), TIMEOUT_MS, _ -> {});
        passMs(0);
        connect();
        assertThat(links.getLast().requests)
                .extracting(each -> ((AddPartitionsToTxnRequestData) each).transactions().size())
                .containsExactly(4, 4);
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

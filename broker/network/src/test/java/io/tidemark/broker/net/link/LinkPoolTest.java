package io.tidemark.broker.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.link.LinkPool.LinkTarget;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** The links of a pool and of another cluster; the test plays the network, which takes two requests at a time. */
class LinkPoolTest {
    private static final int TIMEOUT_MS = 1_000;
    private static final int MAX_PER_PRINCIPAL = 3;
    private static final int MAX_IDLE = 2;
    private static final int UNREGISTERED = 9;
    private static final LinkTarget ALICE = target(1, "alice");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final List<PlayedLink> dialed = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final LinkPool pool = new LinkPool(shard,
            (broker, listener) -> broker == UNREGISTERED ? null : dial(listener), MAX_PER_PRINCIPAL, MAX_IDLE,
            _ -> {});

    private static final class PlayedLink implements RequestLink {
        final BrokerLink.Listener listener;
        final Queue<Consumer<ApiMessage>> pending = new ArrayDeque<>();
        boolean isClosed;

        PlayedLink(BrokerLink.Listener listener) {
            this.listener = listener;
        }

        @Override
        public boolean isConnected() {
            return !isClosed;
        }

        @Override
        public boolean canSend() {
            return pending.size() < 2;
        }

        @Override
        public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
            if (version < 0)
                throw new IllegalArgumentException("no such version");
            pending.add(response);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private static LinkTarget target(int broker, String user) {
        return new LinkTarget(broker, Delegation.newBuilder().setPrincipalName(user).build());
    }

    private PlayedLink dial(BrokerLink.Listener listener) {
        dialed.add(new PlayedLink(listener));
        return dialed.getLast();
    }

    private void send(RequestQueue link, String name) {
        link.send((short) 0, new ApiVersionsRequestData(), TIMEOUT_MS, _ -> results.add(name + ": answer"),
                failure -> results.add(name + ": " + failure.kind()));
    }

    private void answer() {
        dialed.getLast().pending.remove().accept(new ApiVersionsResponseData());
    }

    private void delegate(boolean isConfirmed) {
        dialed.getLast().listener.onConnected();
        assertThat(dialed.getLast().pending).hasSize(1);
        dialed.getLast().pending.remove().accept(new NodeStatusBody(
                StatusParts.EMPTY.with(ConsolePart.newBuilder().setDelegated(isConfirmed).build()).all()));
    }

    private RequestQueue toOtherCluster() {
        RequestQueue link = RequestQueue.toOtherCluster(shard, "far:9092");
        link.open(this::dial);
        link.onConnected();
        return link;
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 100_000);
    }

    @Test
    void aUsersRequestIsNeverSentUnlessTheBrokerConfirmsTheUser() {
        shard.run(() -> {
            send(pool.open(ALICE), "a");
            delegate(false);
        });
        assertThat(dialed.getLast().pending).isEmpty();
        assertThat(results).containsExactly("a: REFUSED");
    }

    @Test
    void onlyRequestsThatWereSentAreInDoubt() {
        shard.run(() -> {
            RequestQueue link = pool.open(ALICE);
            List.of("a", "b", "c").forEach(name -> send(link, name));
            delegate(true);
            link.onClosed("gone");
            send(link, "d");
            send(pool.share(target(UNREGISTERED, "alice"), 1), "e");
        });
        assertThat(results).containsExactly("a: UNANSWERED", "b: UNANSWERED", "c: UNSENT", "d: UNSENT",
                "e: UNSENT");
    }

    @Test
    void requestsShareAFewLinksButNotThoseOfOtherUsers() {
        shard.run(() -> {
            for (int i = 0; i < 4; i++)
                send(pool.share(ALICE, 2), "a");
            assertThat(pool.linksTo(_ -> true)).extracting(RequestQueue::load).containsExactly(2, 2);
            assertThat(pool.share(target(1, "bob"), 2).load()).isZero();
        });
    }

    @Test
    void aBorrowedLinkIsNotSharedUntilItIsGivenBack() {
        shard.run(() -> {
            RequestQueue first = pool.share(ALICE, 1);
            assertThat(pool.borrow(ALICE)).isSameAs(first);
            send(pool.share(ALICE, 1), "a");
            assertThat(first.load()).isZero();
            pool.giveBack(first);
            assertThat(pool.borrow(ALICE)).isSameAs(first);
        });
    }

    @Test
    void aPrincipalHasALimitedNumberOfLinks() {
        shard.run(() -> {
            for (int broker = 0; broker <= MAX_PER_PRINCIPAL; broker++)
                send(pool.open(target(broker, "alice")), "a");
            assertThat(results).containsExactly("a: NO_ROOM");
            assertThat(pool.open(target(1, "bob")).isOpen()).isTrue();
            pool.linksTo(broker -> broker == 0).forEach(link -> link.end("fenced"));
            assertThat(pool.open(ALICE).isOpen()).isTrue();
        });
    }

    @Test
    void idleLinksAreLimitedInNumberAndTime() {
        shard.run(() -> {
            for (int broker = 0; broker <= MAX_IDLE; broker++)
                pool.giveBack(pool.borrow(target(broker, "alice")));
            pool.borrow(ALICE);
        });
        assertThat(dialed).extracting(link -> link.isClosed).containsExactly(true, false, false);
        passMs(31_000);
        assertThat(dialed).extracting(link -> link.isClosed).containsExactly(true, false, true);
    }

    @Test
    void anotherClusterMayTakeLongAsLongAsItResponds() {
        shard.run(() -> {
            RequestQueue link = toOtherCluster();
            List.of("a", "b", "c", "d", "e").forEach(name -> send(link, name));
        });
        for (int i = 0; i < 3; i++) {
            passMs(TIMEOUT_MS * 3 / 4);
            shard.run(this::answer);
        }
        assertThat(results).containsExactly("a: answer", "b: answer", "c: answer");
        passMs(2 * TIMEOUT_MS);
        assertThat(results).endsWith("d: UNANSWERED", "e: UNANSWERED");
    }

    @Test
    void aRequestToAnotherClusterThatCannotBeEncodedEndsOnlyItsLink() {
        shard.run(() -> toOtherCluster().send((short) -1, new ApiVersionsRequestData(), TIMEOUT_MS, _ -> {},
                failure -> results.add(failure.why())));
        assertThat(results).singleElement().asString().contains("no such version");
        assertThat(dialed.getLast().isClosed).isTrue();
    }
}

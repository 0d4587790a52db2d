package io.tidemark.broker.sim;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.EmbeddedListener;
import io.tidemark.broker.net.EmbeddedSocket;
import io.tidemark.broker.net.RequestListener;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.SimulatedPeers;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The product's path of a Produce request in a broker's process, from the {@link ClientConnection} to the
 * {@link ProduceApi}. It checks that each request is answered within its timeout. {@link ProduceFrames} has the client's
 * part.
 */
public final class ProducePath {
    /** For the granularity of timers. */
    private static final long GRACE_MS = 20;

    private final ClusterBroker.Incarnation incarnation;
    private final Clock clock;
    private final ProduceApi api;
    private final EmbeddedListener listener;
    private final Set<TimedResponder> unanswered = new LinkedHashSet<>();

    ProducePath(ClusterBroker.Incarnation incarnation) {
        this.incarnation = incarnation;
        ClusterBroker broker = incarnation.broker();
        clock = broker.world.scheduler.clock();
        Peers peers = SimulatedPeers.of(incarnation.first(),
                id -> incarnation.images.isAlive(id) ? incarnation.address(id) : Optional.empty(),
                (host, link) -> new SimulatedLink(broker.host, incarnation.first(),
                        broker.world.network.host(host), SimulatedLink.PORT, link));
        api = new ProduceApi(incarnation.images, incarnation.replicas, clock, (_, _, _, _) -> {
            throw new AssertionError("a transactional batch");
        }, (_, _) -> {
            throw new AssertionError("no simulated topic validates schemas");
        }, ScheduleValidation.UNSUPPORTED, SpareThreads.NONE, peers);
        listener = new EmbeddedListener(broker.world.configOf(broker.id), incarnation.shards, clock,
                (key, _) -> key == ApiKeys.PRODUCE, new ProduceRequests());
    }

    /** Opens a connection on one of the process's shards. Called there. */
    public EmbeddedSocket accept(Shard shard, EmbeddedSocket.RemoteEnd client) {
        return listener.accept(shard, client);
    }

    public FrameMemory frameMemory() {
        return listener.frameMemory();
    }

    /** Fails if a request is unanswered later than this after its timeout. One to a process that has ended never is. */
    public void requireNoneOverdue(long extraMs) {
        for (TimedResponder each : unanswered) {
            if (!incarnation.isOver()
                    && clock.monotonicMs() > each.sinceMs + each.timeoutMs + GRACE_MS + extraMs)
                throw new AssertionError(
                        "broker " + incarnation.broker().id + " has not answered a request of "
                                + each.sinceMs + " ms within its timeout of " + each.timeoutMs + " ms");
        }
    }

    private final class ProduceRequests implements RequestListener {
        @Override
        public void onRequest(ClientConnection connection, DecodedRequest.Request request,
                Responder<ApiMessage> responder) {
            ProduceRequestData body = (ProduceRequestData) request.body();
            TimedResponder timed = new TimedResponder(responder, body.timeoutMs());
            if (body.acks() != 0)
                unanswered.add(timed);
            api.handle(new ApiRequest<>(connection, request.header(), body), timed);
        }

        @Override
        public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
                Responder<ApiMessage> responder) {
            throw new AssertionError("a request for the status");
        }

        @Override
        public void onClosed(ClientConnection connection) {
            // The API keeps nothing for a connection.
        }
    }

    private final class TimedResponder implements Responder<ProduceResponseData> {
        private final Responder<ApiMessage> responder;
        private final int timeoutMs;
        private final long sinceMs = clock.monotonicMs();

        TimedResponder(Responder<ApiMessage> responder, int timeoutMs) {
            this.responder = responder;
            this.timeoutMs = timeoutMs;
        }

        @Override
        public void respond(ProduceResponseData response) {
            unanswered.remove(this);
            responder.respond(response);
        }

        @Override
        public void respondNothing() {
            unanswered.remove(this);
            responder.respondNothing();
        }

        @Override
        public void closeConnection() {
            unanswered.remove(this);
            responder.closeConnection();
        }

        @Override
        public void releaseFrame() {
            responder.releaseFrame();
        }
    }
}

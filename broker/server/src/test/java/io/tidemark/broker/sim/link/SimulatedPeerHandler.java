package io.tidemark.broker.sim.link;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Handles another broker's connection for requests to coordinators: processes them concurrently, and sends the responses
 * in the order of the requests.
 */
public final class SimulatedPeerHandler implements ConnectionEvents {
    public static final int PORT = 9093;

    /** The longest delay of a response; it may be outdated when it arrives. */
    private static final int MAX_DELAY_MS = 150;

    /** A pending response, which waits for those before it. */
    private static final class ResponseSlot {
        private @Nullable ApiMessage answer;
    }

    private final SimulatedConnection connection;
    private final SimulatedShard shard;
    private final DirectRequests requests;
    private final SeededRandomness random;
    private final Deque<ResponseSlot> responses = new ArrayDeque<>();

    public SimulatedPeerHandler(SimulatedConnection connection, SimulatedShard shard, DirectRequests requests,
            SeededRandomness random) {
        this.connection = connection;
        this.shard = shard;
        this.requests = requests;
        this.random = random;
    }

    @Override
    public void onMessage(Object message) {
        SimulatedLink.Request request = (SimulatedLink.Request) message;
        ResponseSlot pending = new ResponseSlot();
        responses.add(pending);
        requests.serve(request.version(), request.body(),
                answer -> shard.schedule(random.oneIn(6) ? random.nextInt(MAX_DELAY_MS) : 0, () -> {
                    pending.answer = answer;
                    send();
                }));
    }

    private void send() {
        for (ResponseSlot next = responses.peek(); next != null
                && next.answer != null; next = responses.peek()) {
            connection.send(next.answer);
            responses.remove();
        }
    }

    @Override
    public void onClosed(String reason) {
        responses.clear();
    }
}

package io.tidemark.broker.share.store;

import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Coordinators that a test plays: it moves them and gives their responses. */
final class PlayedCoordinators implements CoordinatorLink {
    /** A message on its way. */
    static final class Message {
        final int broker;
        final String groupId;
        final List<? extends StateRequest<?>> requests;
        private final Consumer<@Nullable List<Object>> callback;

        Message(int broker, String groupId, List<? extends StateRequest<?>> requests,
                Consumer<@Nullable List<Object>> callback) {
            this.broker = broker;
            this.groupId = groupId;
            this.requests = requests;
            this.callback = callback;
        }

        /** Responds with the same result for each request. */
        void respond(Object result) {
            List<Object> results = new ArrayList<>();
            requests.forEach(_ -> results.add(result));
            callback.accept(results);
        }

        void respond(List<?> results) {
            callback.accept(new ArrayList<>(results));
        }

        void lose() {
            callback.accept(null);
        }
    }

    final Queue<Message> sent = new ArrayDeque<>();

    /** The brokers by the first letter of the group's id. */
    final Map<Character, Integer> brokers = new HashMap<>(Map.of('a', 1, 'b', 2));

    @Override
    public int brokerOf(String coordinatorKey) {
        return brokers.getOrDefault(coordinatorKey.charAt(0), -1);
    }

    @Override
    @SuppressWarnings("unchecked") // The test gives results of the right type.
    public <T> void send(int broker, StateMessages<T> messages, String groupId,
            List<StateRequest<T>> requests,
            Consumer<@Nullable List<T>> callback) {
        sent.add(new Message(broker, groupId, requests, results -> callback.accept((List<T>) results)));
    }

    Message next() {
        return sent.remove();
    }
}

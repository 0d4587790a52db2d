package io.tidemark.broker.share.partition;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * The acknowledgements that wait until they are stored. Their number is limited by the sessions, each of which has one
 * request at a time. Owned by the shard.
 */
final class Confirmations {
    /** @param changes the number of changes that must be stored */
    private record Waiting(long changes, Consumer<Errors> callback) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();

    void add(long changes, Consumer<Errors> callback) {
        waiting.add(new Waiting(changes, callback));
    }

    /** Answers those that waited for at most so many changes. */
    void answer(long changes, Errors error) {
        while (!waiting.isEmpty() && waiting.element().changes() <= changes)
            waiting.remove().callback().accept(error);
    }

    void answerAll(Errors error) {
        answer(Long.MAX_VALUE, error);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}

package io.tidemark.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.pcollections.PVector;

/** Keeps words and records its calls. */
final class WordMachine implements StateMachine<PVector<String>, String> {
    final List<String> events = new ArrayList<>();
    boolean failsAtTheEnd;

    @Override
    public void begin(CoordinatorStep<PVector<String>, String> step) {
        events.add("began with " + step.newest());
    }

    @Override
    public void onTimer(Object name, CoordinatorStep<PVector<String>, String> step) {
        events.add(name + " rang");
    }

    @Override
    public void end(Errors why) {
        events.add("ended: " + why);
        if (failsAtTheEnd)
            throw new IllegalStateException("on purpose");
    }

    void add(List<String> words, Consumer<Errors> callback, CoordinatorStep<PVector<String>, String> step) {
        step.append(words, (error, _) -> completed(words, error, callback));
    }

    void addInTransaction(long producerId, int epoch, List<String> words, Consumer<Errors> callback,
            CoordinatorStep<PVector<String>, String> step) {
        step.appendInTransaction(producerId, (short) epoch, words,
                (error, _) -> completed(words, error, callback));
    }

    void addInParts(List<String> words, Consumer<Errors> callback,
            CoordinatorStep<PVector<String>, String> step) {
        step.appendInParts(words,
                (error, _) -> completed(List.of(words.size() + " words"), error, callback));
    }

    private void completed(List<String> what, Errors error, Consumer<Errors> callback) {
        events.add(what + ": " + error);
        callback.accept(error);
    }
}

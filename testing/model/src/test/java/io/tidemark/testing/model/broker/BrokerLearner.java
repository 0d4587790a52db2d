package io.tidemark.testing.model.broker;

import io.tidemark.testing.model.broker.KnownBroker.Reaction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Learns the states of one broker and their reactions by running the product.
 *
 * <p>That is sound only if a {@link BrokerView} has all that matters. So whenever another history leads to a known
 * view, the broker gets one more input whose reaction is known, and must repeat that reaction.
 */
public final class BrokerLearner {
    private static final int MAX_IDLE = 100;

    private final BrokerSetup setup;
    private final Map<BrokerView, KnownBroker> known = new HashMap<>();
    /** Brokers that have been left in a state, the oldest first. Continuing with one saves repeating its history. */
    private final SequencedMap<KnownBroker, RunningBroker> idle = new LinkedHashMap<>();
    private final KnownBroker initial;
    private long learned;

    public BrokerLearner(BrokerSetup setup) {
        this.setup = setup;
        initial = new KnownBroker(this, new RunningBroker(setup).view(), null);
        known.put(initial.view(), initial);
    }

    /** The state of a first process on an empty disk. */
    public KnownBroker initial() {
        return initial;
    }

    /** The number of reactions that the product was run for. */
    public long learned() {
        return learned;
    }

    Reaction learn(KnownBroker from, BrokerInput input) {
        RunningBroker running = brokerIn(from);
        BrokerOutput output = running.handle(input);
        KnownBroker next = known.computeIfAbsent(running.view(),
                view -> new KnownBroker(this, view, new KnownBroker.FirstPath(from, input)));
        learned++;
        idle.putLast(next.equals(from) ? next : crossCheck(running, next, from, input), running);
        if (idle.size() > MAX_IDLE)
            idle.pollFirstEntry();
        return new Reaction(next, output);
    }

    private RunningBroker brokerIn(KnownBroker state) {
        RunningBroker running = idle.remove(state);
        if (running != null)
            return running;
        KnownBroker.FirstPath path = state.firstPath();
        if (path == null)
            return new RunningBroker(setup);
        running = brokerIn(path.from());
        running.handle(path.input());
        return running;
    }

    /** Returns the state in which it leaves the broker. */
    private KnownBroker crossCheck(RunningBroker running, KnownBroker state, KnownBroker from,
            BrokerInput cause) {
        Optional<Map.Entry<BrokerInput, Reaction>> sample = state.reactions().entrySet().stream()
                .skip(learned % Math.max(1, state.reactions().size())).findFirst();
        if (sample.isEmpty())
            return state;
        Reaction expected = sample.get().getValue();
        BrokerOutput output = running.handle(sample.get().getKey());
        if (!output.equals(expected.output()) || !running.view().equals(expected.next().view()))
            throw new IllegalStateException("""
                    BrokerView lacks something that matters. These histories lead to the same view:
                    %s
                    %s, then %s
                    But they react differently to %s:
                    %s %s %s
                    %s %s %s""".formatted(state.history(), from.history(), cause, sample.get().getKey(),
                    expected.next().view(), expected.next().view().internals(), expected.output(),
                    running.view(),
                    running.view().internals(), output));
        return expected.next();
    }
}

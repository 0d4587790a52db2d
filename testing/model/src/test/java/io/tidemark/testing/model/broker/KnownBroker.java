package io.tidemark.testing.model.broker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A state of one broker, with the reactions that are known of it. Equal states share one instance. */
public final class KnownBroker {
    /** What a broker does with an input. */
    public record Reaction(KnownBroker next, BrokerOutput output) {}

    /** How a state was first reached. */
    record FirstPath(KnownBroker from, BrokerInput input) {}

    private final BrokerLearner learner;
    private final BrokerView view;
    private final @Nullable FirstPath firstPath;
    /** Inputs contain enums, whose hashes differ between runs, and each run must check the same reactions. */
    private final Map<BrokerInput, Reaction> reactions = new LinkedHashMap<>(4);

    /** @param firstPath null for a new broker */
    KnownBroker(BrokerLearner learner, BrokerView view, @Nullable FirstPath firstPath) {
        this.learner = learner;
        this.view = view;
        this.firstPath = firstPath;
    }

    public BrokerView view() {
        return view;
    }

    public Reaction on(BrokerInput input) {
        Reaction known = reactions.get(input);
        if (known == null) {
            known = learner.learn(this, input);
            reactions.put(input, known);
        }
        return known;
    }

    @Nullable
    FirstPath firstPath() {
        return firstPath;
    }

    Map<BrokerInput, Reaction> reactions() {
        return reactions;
    }

    /** Returns inputs that take a new broker to this state. */
    List<BrokerInput> history() {
        List<BrokerInput> inputs = new ArrayList<>();
        for (FirstPath each = firstPath; each != null; each = each.from.firstPath)
            inputs.add(each.input);
        return inputs.reversed();
    }
}

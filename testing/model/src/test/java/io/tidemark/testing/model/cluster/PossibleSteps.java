package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.search.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the transitions of one state. Those that change nothing are dropped. */
@SuppressWarnings("AnnotateFormatMethod") // The annotation would be one more dependency.
final class PossibleSteps {
    private final SearchScope scope;
    private final ModelState state;
    private final List<Transition<ModelState>> found = new ArrayList<>();

    PossibleSteps(SearchScope scope, ModelState state) {
        this.scope = scope;
        this.state = state;
    }

    /** Adds something that eventually happens. */
    void progress(Consumer<NextState> effect, String format, Object... arguments) {
        add(effect, true, false, format, arguments);
    }

    /** Adds something that may happen at any time, or never. */
    void choice(Consumer<NextState> effect, String format, Object... arguments) {
        add(effect, false, false, format, arguments);
    }

    /** Adds a disturbance, if the scope has room for it. */
    void fault(Disturbance kind, Consumer<NextState> effect, String format, Object... arguments) {
        if (allows(kind))
            add(effect, false, true, format, arguments);
    }

    boolean allows(Disturbance kind) {
        return state.faults() < scope.faults().size() && scope.faults().get(state.faults()).contains(kind);
    }

    private void add(Consumer<NextState> effect, boolean isProgress, boolean isFault, String format,
            Object... arguments) {
        NextState next = new NextState(scope, state);
        effect.accept(next);
        if (!scope.hasOldImages())
            next.applyAllImages();
        ModelState after = next.build();
        if (after.equals(state))
            return;
        if (isFault)
            next.countFault();
        found.add(new Transition<>(isFault ? next.build() : after, isProgress,
                () -> format.formatted(arguments)));
    }

    List<Transition<ModelState>> transitions() {
        return found;
    }
}

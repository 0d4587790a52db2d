package io.tidemark.testing.model.search;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A system with finitely many states, and the properties that it must have.
 *
 * @param <S> the states, which are immutable and equal if they have the same future
 */
public interface StateSpace<S> {
    S initial();

    /** Returns everything that can happen in a state. The texts of these transitions differ. */
    List<Transition<S>> transitions(S state);

    /** Returns the invariant that a state violates, as a sentence; null if it violates none. */
    @Nullable
    String violation(S state);

    /** Returns whether a state is one that the system must be able to reach from any other, by progress alone. */
    boolean isSettled(S state);

    /** Describes the parts of a state, each in one line. A story shows those that a transition has changed. */
    List<String> describe(S state);
}

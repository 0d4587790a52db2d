package io.tidemark.testing.model.search;

import java.util.function.Supplier;

/**
 * Something that can happen in a state.
 *
 * @param isProgress whether it eventually happens once faults have ended; otherwise it may happen or not
 * @param text a sentence that says what happens; only built for a story
 */
public record Transition<S>(S next, boolean isProgress, Supplier<String> text) {}

package io.tidemark.controller.model;

/** A condition that holds at each committed offset. An implementation keeps whatever it needs of earlier entries. */
interface Invariant {
    /**
     * Checks the next committed entry.
     *
     * @throws AssertionError with a sentence if the condition is violated
     */
    void check(ReplayedEntry replayedEntry);
}

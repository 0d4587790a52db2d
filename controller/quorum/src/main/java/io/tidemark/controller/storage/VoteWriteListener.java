package io.tidemark.controller.storage;

/** Observes the writes of the term and the vote. Called under the lock of JRaft's node; must not block. */
public interface VoteWriteListener {
    /**
     * Called before a write.
     *
     * @return runs when the write has ended, successfully or not
     */
    Runnable onWrite();
}

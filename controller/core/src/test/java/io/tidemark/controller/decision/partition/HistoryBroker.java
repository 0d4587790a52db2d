package io.tidemark.controller.decision.partition;

/** The process of a broker in a random history. */
final class HistoryBroker {
    static final long NONE = -1;

    final int id;

    /** Whether it runs and has registered, so that it fetches, leads and proposes ISRs. */
    boolean isUp;

    /** The epoch of its registration. */
    long epoch = NONE;

    /** The epoch at its clean stop, which its next registration contains. */
    long proof = NONE;

    int incarnation;

    /** Incremented when its log directory is replaced by another one. */
    int disk;

    HistoryBroker(int id) {
        this.id = id;
    }

    void crash() {
        isUp = false;
        epoch = NONE;
        proof = NONE;
    }

    void stopCleanly() {
        isUp = false;
        proof = epoch;
        epoch = NONE;
    }
}

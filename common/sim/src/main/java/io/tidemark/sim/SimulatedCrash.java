package io.tidemark.sim;

/** Ends the simulated process. An error, so that the product does not catch it and continue. */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    SimulatedCrash(String where) {
        super(where);
    }
}

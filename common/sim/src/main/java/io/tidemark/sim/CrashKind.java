package io.tidemark.sim;

/** The kinds of simulated crashes. */
public enum CrashKind {
    /** The process dies (kill -9); the operating system keeps running and keeps all data that was written. */
    PROCESS,
    /** The machine loses power; only synced data is certain to survive. */
    POWER
}

package io.tidemark.broker.api.cluster;

import java.util.Collections;
import java.util.SortedMap;

/**
 * The levels of this process's loggers, which an operator can change at run time (KIP-412); a restart resets them.
 * Safe on any thread.
 */
public interface LogLevels {
    /** The name of the logger that all others inherit from. */
    String ROOT = "root";

    /** For a logging backend whose levels cannot be read or changed. */
    LogLevels NONE = new LogLevels() {
        @Override
        public SortedMap<String, String> all() {
            return Collections.emptySortedMap();
        }

        @Override
        public void set(String logger, String level) {
            throw new IllegalArgumentException("Unknown logger " + logger);
        }

        @Override
        public void unset(String logger) {
            throw new IllegalArgumentException("Unknown logger " + logger);
        }
    };

    /** Returns the effective levels of all loggers, by name. */
    SortedMap<String, String> all();

    /**
     * Sets a level.
     *
     * @param logger one of {@link #all}
     * @param level FATAL, ERROR, WARN, INFO, DEBUG or TRACE
     */
    void set(String logger, String level);

    /** Makes a logger inherit its level again. Must not be called for the root logger. */
    void unset(String logger);
}

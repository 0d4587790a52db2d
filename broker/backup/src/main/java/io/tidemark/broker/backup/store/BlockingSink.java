package io.tidemark.broker.backup.store;

import java.io.IOException;

/** Receives values one at a time, and may wait for the store or the cluster. */
@FunctionalInterface
public interface BlockingSink<T> {
    void accept(T value) throws IOException;
}

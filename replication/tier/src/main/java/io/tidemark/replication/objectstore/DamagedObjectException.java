package io.tidemark.replication.objectstore;

import java.io.IOException;

/** The store has returned an object that cannot be used. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedObjectException(String message) {
        super(message);
    }
}

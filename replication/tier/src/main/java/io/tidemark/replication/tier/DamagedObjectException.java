package io.tidemark.replication.tier;

import java.io.IOException;

/** The store has returned an object that cannot be used. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedObjectException(String message) {
        super(message);
    }
}

package io.tidemark.replication.objectstore;

import java.io.IOException;

/** A later leader, another cluster or a copy of this broker owns the objects, so this broker must not change them. */
public final class ReplacedLeaderException extends IOException {
    private static final long serialVersionUID = 1;

    public ReplacedLeaderException(String message) {
        super(message);
    }
}

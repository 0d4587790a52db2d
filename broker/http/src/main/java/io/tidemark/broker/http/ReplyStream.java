package io.tidemark.broker.http;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A body of unknown length, which is produced only as fast as the client reads it. Its connection ends with it. */
@FunctionalInterface
public interface ReplyStream {
    /** Returns the next bytes, or none at the end. It may complete on any thread, and must do so within a minute. */
    CompletableFuture<Optional<ByteBuffer>> next();
}

package io.tidemark.broker.http;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves records. Its calls are large or long, so together they get only a part of the listener's connections and memory.
 * Called on the listener's event loop, so it must not block.
 */
public interface RecordApplication {
    boolean serves(RequestHead request);

    /** Returns whether a request that it serves reads records. Reads cannot take the connections and memory of writes. */
    boolean isRead(RequestHead request);

    /** Returns whether pages of an origin, such as {@code https://example.com}, may call it from a browser. */
    boolean allowsOrigin(String origin);

    /**
     * Returns the signature of a request that has one in place of a login.
     *
     * @throws HttpRefusal if the request needs a signature, and its head shows that it has no valid one
     */
    default Optional<BodySignature> signatureOf(RequestHead request) throws HttpRefusal {
        return Optional.empty();
    }

    /** Returns how to cut the chunked body of a request, if each part of it may be a call of its own. */
    default Optional<BodyParts> partsOf(RequestHead request) {
        return Optional.empty();
    }

    /**
     * Returns the reply to a call. It may complete on any thread, and must do so within a bounded time.
     *
     * @param registry the schema registry, as it must be called
     */
    CompletableFuture<HttpReply> handle(RecordCall call, HttpApplication registry);

    /** Returns the reply to a request that the listener refuses. */
    HttpReply refusal(RequestHead request, int status, String message);
}

package io.tidemark.broker.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A request whose body may now be read.
 *
 * @param serve is called with the body, on the event loop
 */
public record AdmittedRequest(int maxBodyBytes, Function<String, CompletableFuture<HttpReply>> serve) {
    /** Too little to take any of the memory that the bodies of users share. */
    private static final int MAX_STRANGER_BYTES = HttpLimits.CHUNK_BYTES / 2;

    public static AdmittedRequest ofUser(Function<String, CompletableFuture<HttpReply>> serve) {
        return new AdmittedRequest(HttpLimits.MAX_BODY_BYTES, serve);
    }

    /** Admits a client that has not logged in. */
    public static AdmittedRequest ofStranger(Function<String, CompletableFuture<HttpReply>> serve) {
        return new AdmittedRequest(MAX_STRANGER_BYTES, serve);
    }

    public static AdmittedRequest answered(HttpReply reply) {
        return ofStranger(_ -> CompletableFuture.completedFuture(reply));
    }
}

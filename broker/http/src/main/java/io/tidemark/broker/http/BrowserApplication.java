package io.tidemark.broker.http;

import java.util.concurrent.CompletableFuture;

/** Serves pages, and has a login page of its own. Called on the listener's event loop, so it must not block. */
public interface BrowserApplication {
    boolean serves(RequestHead request);

    /** Decides how a request is served, before its body is read. Must complete on the event loop. */
    CompletableFuture<AdmittedRequest> admit(RequestHead request, RequestLogin login);

    /** Returns the reply to a request that the listener refuses. */
    HttpReply refusal(int status, String message);
}

package io.tidemark.broker.http;

import java.util.concurrent.CompletableFuture;

/** Serves the calls of the HTTP listener. Called on its event loop, so it must not block. */
public interface HttpApplication {

    /** Returns the reply to a call. It may complete on any thread, and must do so within a bounded time. */
    CompletableFuture<HttpReply> handle(HttpCall call);

    /** Returns the reply to a request that the listener refuses, such as one without a login or with too large a body. */
    HttpReply refusal(int status, String message);
}

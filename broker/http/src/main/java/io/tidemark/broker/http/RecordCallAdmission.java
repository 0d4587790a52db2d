package io.tidemark.broker.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Admits the requests for records, and answers the questions of browsers about them (CORS). Used on the event loop. */
record RecordCallAdmission(RecordApplication records, HttpApplication registry, BrowserGuard browsers) {
    private static final Map<String, String> PREFLIGHT = Map.of("Access-Control-Allow-Methods", "GET, POST",
            "Access-Control-Allow-Headers", "Authorization, Cache-Control, Content-Type, Last-Event-ID",
            "Access-Control-Max-Age", "600");

    CompletableFuture<AdmittedRequest> admit(RequestHead head, RequestLogin login) throws HttpRefusal {
        if (allowedOrigin(head).isEmpty())
            browsers.checkRecords(head.headers());
        else if (head.method().equals("OPTIONS"))
            // A browser sends no credentials with it.
            return completedFuture(AdmittedRequest
                    .answered(
                            new HttpReply(HttpResponseStatus.OK.code(), PREFLIGHT, ByteBuffer.allocate(0))));
        return login.byRequest().thenApply(caller -> new AdmittedRequest.OfRecords(
                (body, interrupted) -> records.handle(new RecordCall(caller, head, body, interrupted),
                        registry)));
    }

    /** Lets an allowed page read a reply, also a refusal. */
    void addHeaders(RequestHead head, HttpHeaders headers) {
        headers.set("Vary", "Origin");
        allowedOrigin(head).ifPresent(origin -> headers.set("Access-Control-Allow-Origin", origin)
                .set("Access-Control-Allow-Credentials", "true")
                .set("Access-Control-Expose-Headers", "Retry-After"));
    }

    private Optional<String> allowedOrigin(RequestHead head) {
        return Optional.ofNullable(head.headers().get("origin")).filter(records::allowsOrigin);
    }
}

package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.tidemark.common.system.OutOfMemory;
import java.util.concurrent.CompletionException;
import org.slf4j.LoggerFactory;

/** Thrown if the listener answers a request itself. The message is for the client, and names cause and remedy. */
public final class HttpRefusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    public HttpRefusal(HttpResponseStatus status, String message) {
        super(message, null, false, false);
        this.status = status.code();
    }

    static HttpRefusal bodyTooLarge(int maxBytes) {
        return new HttpRefusal(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                "The request body is larger than the limit of " + maxBytes + " bytes.");
    }

    /** Returns the refusal with which a stage of a login has failed. */
    public static HttpRefusal of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof HttpRefusal refusal)
            return refusal;
        OutOfMemory.escalate(failure);
        LoggerFactory.getLogger(HttpRefusal.class).error("Unexpected error in an HTTP login", failure);
        return new HttpRefusal(HttpResponseStatus.INTERNAL_SERVER_ERROR,
                "The login has failed; the node's log has the reason.");
    }

    static HttpRefusal tooManyConnections(int maxConnections, String use) {
        return new HttpRefusal(HttpResponseStatus.SERVICE_UNAVAILABLE, "This node has reached its limit of "
                + maxConnections + " connections for " + use + "; try again, or use another node.");
    }

    static HttpRefusal noMemory() {
        return new HttpRefusal(HttpResponseStatus.SERVICE_UNAVAILABLE,
                "Too many large requests and replies are in progress; try again.");
    }

    /** Returns the refusal of input that Netty has failed to decode. Its message may quote a secret, so it is left out. */
    static HttpRefusal undecodable(Throwable cause) {
        OutOfMemory.escalate(cause);
        return switch (cause) {
            case TooLongHttpLineException _ -> new HttpRefusal(HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "The request line is longer than the limit of " + HttpLimits.MAX_LINE_BYTES + " bytes.");
            case TooLongHttpHeaderException _ ->
                new HttpRefusal(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                        "A request may have at most %d headers, of %d bytes in all."
                                .formatted(HttpLimits.MAX_HEADERS, HttpLimits.MAX_HEADER_BYTES));
            default -> new HttpRefusal(HttpResponseStatus.BAD_REQUEST, "The request is not valid HTTP/1.1.");
        };
    }

    public int status() {
        return status;
    }

}

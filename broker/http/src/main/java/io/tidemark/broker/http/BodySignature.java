package io.tidemark.broker.http;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** What a request has in place of a login. Safe on any thread. */
public interface BodySignature {
    /** Returns the user as whom the request is served if its body matches. */
    KafkaPrincipal user();

    /** Returns whether the body is the one that was signed. It takes too long for an event loop. */
    boolean matches(byte[] body);
}

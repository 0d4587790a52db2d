package io.tidemark.broker.rest.webhook;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.http.BodySignature;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.RestError;
import java.util.Map;
import java.util.Optional;

/** The webhooks of a node's file, by their names. */
public record SignedWebhooks(Map<String, SignedWebhook> byName) {
    /** The first segment of their paths. No request below it is served without a signature. */
    public static final String ROOT = "webhooks";
    public static final SignedWebhooks NONE = new SignedWebhooks(Map.of());

    private static final String UNKNOWN = "http.webhooks has no such webhook on this node.";

    /** Returns the signature of a request for a webhook, and refuses what it can before the body is read. */
    public Optional<BodySignature> signatureOf(RequestHead head, long wallMs) throws HttpRefusal {
        if (!head.path().getFirst().equals(ROOT))
            return Optional.empty();
        SignedWebhook webhook = head.path().size() == 2 ? byName.get(head.path().getLast()) : null;
        if (webhook == null)
            throw new HttpRefusal(HttpResponseStatus.NOT_FOUND, UNKNOWN);
        BodySignature signature = webhook.signatureOf(head.headers(), wallMs);
        // Neither is signed, so neither may change what is stored.
        if (!head.query().isEmpty())
            throw new HttpRefusal(HttpResponseStatus.BAD_REQUEST,
                    "A signed webhook takes no parameters; set them in http.webhooks.");
        if (head.isCompressed())
            throw new HttpRefusal(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    "A signed webhook takes no Content-Encoding.");
        return Optional.of(signature);
    }

    public SignedWebhook named(String name) {
        return Optional.ofNullable(byName.get(name)).orElseThrow(() -> new RestError(404, 404, UNKNOWN));
    }
}

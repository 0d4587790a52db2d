package io.tidemark.broker.rest.webhook;

import io.tidemark.broker.http.BodySignature;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.common.config.key.Secret;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A webhook of the node's file. A request that is signed with one of its secrets writes to its topic, as its user. */
public final class SignedWebhook {
    private final String topic;
    private final WebhookOptions options;
    private final KafkaPrincipal user;
    private final SignatureScheme scheme;
    private final List<Secret> secrets;

    SignedWebhook(String topic, WebhookOptions options, KafkaPrincipal user, SignatureScheme scheme,
            List<Secret> secrets) {
        this.topic = topic;
        this.options = options;
        this.user = user;
        this.scheme = scheme;
        this.secrets = List.copyOf(secrets);
    }

    public String topic() {
        return topic;
    }

    public WebhookOptions options() {
        return options;
    }

    BodySignature signatureOf(Map<String, String> headers, long wallMs) throws HttpRefusal {
        SignatureScheme.SignatureClaim claim = scheme.read(headers, wallMs);
        return new BodySignature() {
            @Override
            public KafkaPrincipal user() {
                return user;
            }

            @Override
            public boolean matches(byte[] body) {
                return claim.matches(secrets, body);
            }
        };
    }
}

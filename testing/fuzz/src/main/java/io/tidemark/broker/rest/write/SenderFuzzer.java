package io.tidemark.broker.rest.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.webhook.SignedWebhooks;
import io.tidemark.broker.rest.webhook.WebhookOptions;
import io.tidemark.broker.rest.webhook.WebhookSettings;
import io.tidemark.common.config.key.Secret;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * Webhooks and streams of v3: no header signs a body without the secret, a key is a JSON value and leaves the body
 * unchanged, and a stream is cut at the same place however its bytes arrive.
 */
public final class SenderFuzzer implements FuzzTarget {
    private static final List<String> KINDS = List.of("github", "stripe", "field", "stream");
    private static final SignedWebhooks WEBHOOKS = WebhookSettings.parse(
            "name=github signature=github topic=t user=u; name=stripe signature=stripe topic=t user=u",
            Optional.of(new Secret("github=0123456789abcdef,stripe=fedcba9876543210")));

    @Override
    public List<byte[]> validInputs() {
        byte[] body = "{\"a\":[1,{\"b/\":\"\\\"}\"}]}".getBytes(UTF_8);
        return List.of(FuzzInput.of(0, "sha256=" + "a".repeat(64), body),
                FuzzInput.of(1, "t=1,v1=" + "a".repeat(64), body), FuzzInput.of(2, "/a/1/b~1", body),
                FuzzInput.of(3, "", body));
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        String kind = in.choice(KINDS);
        String text = in.text();
        byte[] body = in.rest();
        try {
            switch (kind) {
                case "field" -> checkKey(text, body);
                case "stream" -> checkCut(body);
                default -> assertThat(WEBHOOKS
                        .signatureOf(new RequestHead("POST", List.of("webhooks", kind), Map.of(),
                                Map.of("x-hub-signature-256", text, "stripe-signature", text)), 0)
                        .orElseThrow().matches(body))
                        .isFalse();
            }
            return true;
        } catch (HttpRefusal | RestError _) {
            return false;
        }
    }

    private static void checkKey(String pointer, byte[] body) {
        WebhookOptions options = WebhookOptions
                .of(Map.of("key_field", List.of(pointer), "key_format", List.of("json")));
        OutgoingRecord record = new WebhookBody(options, Map.of(), "").read(body).encode(0, Map.of(), 0);
        assertThat(record.value).isEqualTo(ByteBuffer.wrap(body));
        assertThat(JsonBody.isValue(Utils.toArray(Objects.requireNonNull(record.key)))).isTrue();
    }

    private static void checkCut(byte[] body) {
        V3Stream stream = new V3Stream();
        for (int arrived = 0; arrived <= body.length; arrived++) {
            int length = stream.next(ByteBuffer.wrap(body, 0, arrived), false);
            if (length > 0) {
                assertThat(new V3Stream().next(ByteBuffer.wrap(Arrays.copyOf(body, arrived)), false))
                        .isEqualTo(length).isEqualTo(arrived);
                return;
            }
        }
        assertThat(new V3Stream().next(ByteBuffer.wrap(body), false)).isZero();
    }
}

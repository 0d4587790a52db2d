package io.tidemark.broker.rest.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.http.BodySignature;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.common.config.key.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The digests were computed with {@code openssl dgst -sha256 -hmac}. */
class SignedWebhooksTest {
    private static final byte[] BODY = "Hello, World!".getBytes(UTF_8);
    private static final String OF_GITHUB = "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";
    private static final String BY_OLD = "v1=e4b8af2b3062e6c5f30bf212d5816d165b4d10e055a5a3dd61dce23f99bd2d53";
    private static final String BY_NEW = "v1=d0b0d01ac3f7b2ced0208b1472d4594226ecc94beb7bc70092e0bd04a54978c0";
    private static final String TIME = "t=1800000000,";
    private static final long NOW_MS = 1_800_000_000_000L;

    private final SignedWebhooks webhooks = WebhookSettings.parse(
            "name=code signature=github topic=pushes user=User:ann;\n name=shop signature=stripe topic=paid user=bob;",
            Optional.of(new Secret(
                    "code=It's a Secret to Everybody, shop=whsec_old0123456789, shop=whsec_new0123456789=")));

    private BodySignature github(String header) throws HttpRefusal {
        return signature("code", Map.of("x-hub-signature-256", header), NOW_MS);
    }

    private BodySignature stripe(String header, long nowMs) throws HttpRefusal {
        return signature("shop", Map.of("stripe-signature", header), nowMs);
    }

    private BodySignature signature(String name, Map<String, String> headers, long nowMs) throws HttpRefusal {
        return webhooks
                .signatureOf(new RequestHead("POST", List.of("webhooks", name), Map.of(), headers), nowMs)
                .orElseThrow();
    }

    @Test
    void gitHubSignsTheBody() throws Exception {
        assertThat(github(OF_GITHUB).matches(BODY)).isTrue();
        assertThat(github(OF_GITHUB).user()).hasToString("User:ann");
        assertThat(github(OF_GITHUB).matches("Hello, World?".getBytes(UTF_8))).isFalse();
        for (String each : List.of("", "sha256=", OF_GITHUB.substring(0, 69),
                OF_GITHUB.replace("256=", "1=")))
            assertThatThrownBy(() -> github(each)).hasMessageContaining("X-Hub-Signature-256");
    }

    @Test
    void stripeSignsTheTimeTooWithEitherSecret() throws Exception {
        assertThat(stripe(TIME + BY_OLD, NOW_MS + 300_000).matches(BODY)).isTrue();
        assertThat(stripe(TIME + "v1=" + "0".repeat(64) + "," + BY_NEW + ",v0=1", NOW_MS).matches(BODY))
                .isTrue();
        assertThat(stripe("t=1800000001," + BY_NEW, NOW_MS).matches(BODY)).isFalse();
        for (long nowMs : List.of(NOW_MS + 301_000, NOW_MS - 301_000))
            assertThatThrownBy(() -> stripe(TIME + BY_NEW, nowMs)).hasMessageContaining("300 seconds");
        for (String each : List.of(BY_NEW, TIME + TIME + BY_NEW, "t=-1," + BY_NEW,
                TIME + BY_NEW.replace("v1", "v0")))
            assertThatThrownBy(() -> stripe(each, NOW_MS)).hasMessageContaining("Stripe-Signature");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user=u                         |                                           | one or two secrets
            user=u                         | a=hush                                    | at least 16
            user=u                         | a=hush567890123456,hush                   | without a comma
            user=u                         | a=hush567890123456,hush=0123456789012345  | a name that http.webhooks lacks
            user=u                         | a=hush567890123456,b=hush567890123456     | its own secret
            headers=x                      | a=hush567890123456                        | user is missing
            user=u user=root               | a=hush567890123456                        | given twice
            user=u secret=hush             | a=hush567890123456                        | OPTION=VALUE
            user=u key_header=X-Id         | a=hush567890123456                        | not signed
            user=u key_field=id            | a=hush567890123456                        | JSON pointer
            user=u headers=Cookie          | a=hush567890123456                        | credentials
            user=u; name=a                 | a=hush567890123456                        | Webhook 2 of
            """)
    void aWrongSettingIsNamedWithoutItsSecret(String options, String secrets, String message) {
        assertThatThrownBy(() -> WebhookSettings.parse("name=a signature=github topic=t " + options,
                Optional.ofNullable(secrets).map(Secret::new))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message).hasMessageNotContaining("hush");
    }
}

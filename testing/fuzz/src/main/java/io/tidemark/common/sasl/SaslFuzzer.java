package io.tidemark.common.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.jose4j.lang.JoseException;

/** The messages of a login: only a client that sends a user's password or access token gets in, and as that user. */
public final class SaslFuzzer implements FuzzTarget {
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "OAUTHBEARER");
    private static final String PASSWORD = "\0ann\0secret";
    /** In a message, this stands for the nonce of the server's last challenge. */
    private static final String NONCE = "r=NONCE";

    private final ServerMechanisms offered;
    private final String accessToken;

    public SaslFuzzer() throws IOException, JoseException, ConfigException {
        TokenIssuer issuer = new TokenIssuer();
        accessToken = issuer.sign(TokenIssuer.claims("ann"));
        Path keys = Files.createTempFile("issuer", ".json");
        keys.toFile().deleteOnExit();
        NodeConfig config = NodeConfigs.of("listeners=CLIENT://:9092,CONTROLLER://:9093",
                "inter.broker.listener.name=CLIENT",
                "listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms=" + String.join(",", MECHANISMS),
                "listener.name.client.plain.sasl.jaas.config=" + PlainLoginModule.class.getName()
                        + " required user_ann=secret;",
                "delegation.token.secret.key=secret",
                "sasl.oauthbearer.jwks.endpoint.url=" + issuer.publish(keys),
                "sasl.oauthbearer.expected.issuer=" + TokenIssuer.NAME,
                "sasl.oauthbearer.expected.audience=" + TokenIssuer.AUDIENCE);
        offered = ServerMechanisms.of(new DynamicBrokerConfig(config, Map.of(), Map.of()), "CLIENT",
                withScramUser()::access);
    }

    /** No password is known to result in this credential. */
    private static ClusterImage withScramUser() {
        ByteString key = ByteString.copyFrom(new byte[32]);
        ScramCredentialChanged.Builder credential = ScramCredentialChanged.newBuilder().setUser("ann")
                .setMechanism(ScramMechanism.SCRAM_SHA_256).setSalt(key).setStoredKey(key).setServerKey(key)
                .setIterations(4096);
        return ClusterImage.EMPTY
                .replay(List.of(Events.record().setScramCredentialChanged(credential).build()), 1).after();
    }

    @Override
    public List<byte[]> validInputs() {
        String proof = "c=biws," + NONCE + ",p=" + Base64.getEncoder().encodeToString(new byte[32]);
        return List.of(FuzzInput.of(0, "", PASSWORD.getBytes(UTF_8)),
                FuzzInput.of(1, proof, "n,a=ann,n=ann,r=abc,tokenauth=false".getBytes(UTF_8)),
                FuzzInput.of(2, "\1",
                        ("n,a=ann,\1auth=Bearer " + accessToken + "\1key=value\1\1").getBytes(UTF_8)));
    }

    /** Returns whether the first message is accepted. It comes last in the input, since it may have zero bytes. */
    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        String mechanism = in.choice(MECHANISMS);
        String second = in.text();
        ServerLogin login = offered.find(mechanism).orElseThrow().begin(LoginOrigin.LOCAL);
        LoginProgress first = login.evaluate(in.rest());
        LoginProgress last = first instanceof LoginProgress.Challenge(SaslToken challenge)
                ? login.evaluate(second.replace(NONCE, new String(challenge.bytes(), UTF_8).split(",")[0])
                        .getBytes(UTF_8))
                : first;
        if (last instanceof LoginProgress.Complete complete) {
            assertThat(complete.principal().getName()).isEqualTo("ann");
            assertThat(mechanism).doesNotStartWith("SCRAM");
            // A signature has several spellings in Base64; the signed part has one.
            assertThat(new String(input, UTF_8)).contains(
                    mechanism.equals("PLAIN") ? PASSWORD
                            : accessToken.substring(0, accessToken.lastIndexOf('.')));
        }
        return !(first instanceof LoginProgress.Refused);
    }
}

package io.tidemark.broker.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.authentication.AuthenticationStep.Evaluate;
import io.tidemark.broker.authentication.AuthenticationStep.PassOn;
import io.tidemark.broker.authentication.AuthenticationStep.Refuse;
import io.tidemark.broker.authentication.AuthenticationStep.Respond;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.LoginOrigin;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ConnectionAuthenticationTest {
    private static final byte[] ANN = "\0ann\0secret".getBytes(StandardCharsets.UTF_8);
    private static final byte[] BOB = "\0bob\0secret".getBytes(StandardCharsets.UTF_8);
    private static final int SESSION_MS = 10_000;

    private long nowMs = 1_000_000;
    private final Clock clock = new Clock() {
        @Override
        public long wallMs() {
            return nowMs;
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    };
    private final Client client = new Client("connections.max.reauth.ms=" + SESSION_MS);

    /** A client on a connection of its own. */
    private final class Client {
        private final ListenerAuthentication listener;
        private final ConnectionAuthentication connection;

        Client(String setting) {
            try {
                listener = new ListenerAuthentication(new DynamicBrokerConfig(NodeConfigs.of(
                        "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256", setting,
                        "listener.name.client.plain.sasl.jaas.config="
                                + "org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " user_ann=\"secret\" user_bob=\"secret\";"),
                        Map.of(), Map.of()), "CLIENT", ClusterImage.EMPTY::access, clock);
            } catch (ConfigException e) {
                throw new AssertionError(e);
            }
            connection = new ConnectionAuthentication(listener, () -> LoginOrigin.LOCAL);
        }

        AuthenticationStep send(ApiKeys key, int version, ApiMessage request) {
            return evaluated(connection.onRequest(key, (short) version, request));
        }

        AuthenticationStep evaluated(AuthenticationStep step) {
            return step instanceof Evaluate evaluate
                    ? connection.onProgress(evaluate.evaluation().get())
                    : step;
        }

        AuthenticationStep handshake(int version, String mechanism) {
            return send(ApiKeys.SASL_HANDSHAKE, version,
                    new SaslHandshakeRequestData().setMechanism(mechanism));
        }

        AuthenticationStep authenticate(byte[] token) {
            return send(ApiKeys.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData().setAuthBytes(token));
        }

        boolean tryRepeat() {
            return connection.tryRepeat();
        }

        boolean hasExpired() {
            return connection.hasExpired();
        }
    }

    private static <R extends ApiMessage> R response(AuthenticationStep step, Class<R> type) {
        Optional<ApiMessage> response = switch (step) {
            case Respond(ApiMessage message) -> Optional.of(message);
            case Refuse refuse -> refuse.response();
            case PassOn _ -> Optional.empty();
            case Evaluate _ -> Optional.empty();
        };
        return type.cast(response.orElseThrow());
    }

    @Test
    void aClientLogsInAfterApiVersionsAndSaslHandshake() {
        assertThat(client.send(ApiKeys.API_VERSIONS, 4, new ApiVersionsRequestData()))
                .isInstanceOf(PassOn.class);
        client.connection.onApiVersions(Errors.NONE);
        assertThat(response(client.handshake(1, "PLAIN"), SaslHandshakeResponseData.class).mechanisms())
                .containsExactly("PLAIN", "SCRAM-SHA-256");
        assertThat(client.connection.expectsToken()).isFalse();
        assertThat(client.connection.principal()).isEmpty();
        assertThat(response(client.authenticate(ANN), SaslAuthenticateResponseData.class).sessionLifetimeMs())
                .isEqualTo(SESSION_MS);
        assertThat(client.connection.principal()).hasValueSatisfying(
                principal -> assertThat(principal).hasToString("User:ann"));
    }

    @Test
    void tokensHaveNoHeaderAfterTheFirstVersionOfTheHandshake() {
        client.handshake(0, "PLAIN");
        assertThat(client.connection.expectsToken()).isTrue();
        assertThat(client.evaluated(client.connection.onToken(ANN))).isInstanceOf(Respond.class);
        assertThat(client.connection.principal()).isPresent();
    }

    @Test
    void aWrongPasswordWithoutAHeaderHasNoAnswer() {
        client.handshake(0, "PLAIN");
        assertThat(client.evaluated(client.connection.onToken(new byte[] {0, 'a', 0, 'b'})))
                .isInstanceOfSatisfying(Refuse.class, refuse -> assertThat(refuse.response()).isEmpty());
    }

    @Test
    void anUnknownMechanismIsAnsweredWithThoseThatAreOffered() {
        SaslHandshakeResponseData refusal = response(client.handshake(1, "GSSAPI"),
                SaslHandshakeResponseData.class);
        assertThat(refusal.errorCode()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        assertThat(refusal.mechanisms()).isEqualTo(List.of("PLAIN", "SCRAM-SHA-256"));
        assertThat(client.handshake(1, "PLAIN")).isInstanceOf(Refuse.class);
    }

    @Test
    void whatComesAtTheWrongMomentEndsTheLogin() {
        assertThat(client.authenticate(ANN)).isInstanceOf(Refuse.class);
        Client second = new Client("");
        second.handshake(1, "PLAIN");
        assertThat(response(second.handshake(1, "PLAIN"), SaslHandshakeResponseData.class).errorCode())
                .isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
        Client third = new Client("");
        third.connection.onApiVersions(Errors.NONE);
        assertThat(third.send(ApiKeys.API_VERSIONS, 4, new ApiVersionsRequestData()))
                .isInstanceOf(Refuse.class);
        assertThat(new Client("").send(ApiKeys.METADATA, 9, new MetadataRequestData()))
                .isInstanceOfSatisfying(Refuse.class,
                        refuse -> assertThat(refuse.objection().sentence()).contains("security.protocol"));
    }

    // ---- sessions

    @Test
    void aSessionIsProlongedByTheSamePrincipalAlone() {
        client.handshake(1, "PLAIN");
        client.authenticate(ANN);
        nowMs += SESSION_MS;
        assertThat(client.hasExpired()).isFalse();
        nowMs++;
        assertThat(client.hasExpired()).isTrue();

        assertThat(client.tryRepeat()).isTrue();
        client.handshake(1, "PLAIN");
        client.authenticate(ANN);
        assertThat(client.hasExpired()).isFalse();
        assertThat(client.tryRepeat()).as("less than a second later").isFalse();

        nowMs += 1_000;
        assertThat(client.tryRepeat()).isTrue();
        client.handshake(1, "PLAIN");
        assertThat(response(client.authenticate(BOB), SaslAuthenticateResponseData.class).errorMessage())
                .isEqualTo("Cannot change principals during re-authentication from User.ann: User.bob");
        assertThat(client.connection.principal()).isEmpty();
    }

    @Test
    void aSessionIsProlongedByTheSameMechanismAlone() {
        client.handshake(1, "PLAIN");
        client.authenticate(ANN);
        assertThat(client.tryRepeat()).isTrue();
        assertThat(client.handshake(1, "SCRAM-SHA-256")).isInstanceOfSatisfying(Refuse.class,
                refuse -> assertThat(refuse.objection().sentence()).contains("has logged in by PLAIN"));
    }

    @Test
    void aSessionWithoutAnEndIsNotRepeated() {
        Client endless = new Client("connections.max.reauth.ms=0");
        endless.handshake(1, "PLAIN");
        assertThat(response(endless.authenticate(ANN), SaslAuthenticateResponseData.class)
                .sessionLifetimeMs()).isZero();
        nowMs += TimeUnit.DAYS.toMillis(1_000);
        assertThat(endless.tryRepeat()).isFalse();
        assertThat(endless.connection.hasExpired()).isFalse();
    }

    @Test
    void usersThatAreAddedAtRunTimeMayLogIn() throws ConfigException {
        String line = "org.apache.kafka.common.security.plain.PlainLoginModule required user_eve=\"secret\";";
        client.listener
                .reconfigure(() -> new DynamicBrokerConfig(NodeConfigs.of(
                        "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "sasl.enabled.mechanisms=PLAIN"),
                        Map.of("listener.name.client.plain.sasl.jaas.config", line), Map.of()));
        client.handshake(1, "PLAIN");
        client.authenticate("\0eve\0secret".getBytes(StandardCharsets.UTF_8));
        assertThat(client.connection.principal()).isPresent();
    }

    // ---- hostile clients

    /** Only the right token of a user in the right order authenticates, whatever else is sent. */
    @Test
    void noRandomSequenceAuthenticatesWithoutAPassword() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            ConnectionAuthentication client = new ConnectionAuthentication(this.client.listener,
                    () -> LoginOrigin.LOCAL);
            boolean isRefused = false;
            for (int i = 0; i < 8 && !isRefused; i++) {
                AuthenticationStep step = randomStep(client, random);
                while (step instanceof Evaluate evaluate)
                    step = client.onProgress(evaluate.evaluation().get());
                if (step instanceof PassOn)
                    client.onApiVersions(random.nextBoolean() ? Errors.NONE : Errors.INVALID_REQUEST);
                isRefused = step instanceof Refuse;
                assertThat(client.principal()).isEmpty();
            }
        }
    }

    private static AuthenticationStep randomStep(ConnectionAuthentication client, Random random) {
        byte[] token = new byte[random.nextInt(40)];
        random.nextBytes(token);
        short version = (short) random.nextInt(2);
        String mechanism = List.of("PLAIN", "SCRAM-SHA-256", "GSSAPI", "").get(random.nextInt(4));
        return switch (random.nextInt(5)) {
            case 0 -> client.onRequest(ApiKeys.API_VERSIONS, version, new ApiVersionsRequestData());
            case 1, 2 -> client.onRequest(ApiKeys.SASL_HANDSHAKE, version,
                    new SaslHandshakeRequestData().setMechanism(mechanism));
            case 3 -> client.onToken(token);
            default -> client.onRequest(ApiKeys.SASL_AUTHENTICATE, version,
                    new SaslAuthenticateRequestData().setAuthBytes(token));
        };
    }
}

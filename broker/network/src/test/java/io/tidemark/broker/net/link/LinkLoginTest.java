package io.tidemark.broker.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.authentication.AuthenticationStep;
import io.tidemark.broker.authentication.ConnectionAuthentication;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Logs in at the broker's own side of a login, in simulated time. */
class LinkLoginTest {
    private static final int SESSION_MS = 60_000;
    private static final int MAX_STEPS = 10_000;
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard-0");
    private final List<String> failures = new ArrayList<>();
    private final NodeLogin credentials = credentials();
    private int logins;

    private static NodeLogin credentials() {
        try {
            return NodeLogin.of(NodeConfigs.of(
                    "listener.name.brokers.plain.sasl.jaas.config=" + MODULE
                            + "username=\"node\" password=\"secret\";"),
                    "BROKERS", "PLAIN");
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    private ConnectionAuthentication broker(String mechanisms, String users) {
        try {
            return new ConnectionAuthentication(new ListenerAuthentication(
                    new DynamicBrokerConfig(NodeConfigs.of(
                            "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                            "sasl.enabled.mechanisms=" + mechanisms,
                            "connections.max.reauth.ms=" + SESSION_MS,
                            "listener.name.brokers.plain.sasl.jaas.config=" + MODULE + users), Map.of(),
                            Map.of()),
                    "BROKERS", ClusterImage.EMPTY::access, scheduler.clock()), () -> LoginOrigin.LOCAL);
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    /** A connection to a broker that responds in a later task, or never. */
    private final class Link implements LinkLogin.Link {
        private final ConnectionAuthentication broker;
        private boolean isHanging;
        private int roundTripMs;

        Link(ConnectionAuthentication broker) {
            this.broker = broker;
        }

        @Override
        public void request(short version, ApiMessage request, Consumer<ApiMessage> response) {
            if (isHanging)
                return;
            if (broker.isAuthenticated())
                assertThat(broker.tryRepeat()).isTrue();
            AuthenticationStep step = broker.onRequest(ApiKeys.forId(request.apiKey()), version, request);
            if (step instanceof AuthenticationStep.Evaluate evaluate)
                step = broker.onProgress(evaluate.evaluation().get());
            ApiMessage message = step instanceof AuthenticationStep.Refuse refusal
                    ? refusal.response().orElseThrow()
                    : ((AuthenticationStep.Respond) step).response();
            shard.schedule(roundTripMs, () -> response.accept(message));
        }

        @Override
        public void onLogin() {
            logins++;
        }

        @Override
        public void fail(String why) {
            failures.add(why);
        }

        @Override
        public int roundTripMs() {
            return roundTripMs;
        }
    }

    private LinkLogin begin(Link link) {
        LinkLogin login = new LinkLogin(shard, shard, credentials, LinkProfile.OWN_CLUSTER, "localhost",
                link);
        shard.run(login::begin);
        return login;
    }

    @AfterEach
    void close() {
        credentials.close();
    }

    @Test
    void aLoginGetsTheTimeForItsRoundTrips() {
        Link link = new Link(broker("PLAIN", "user_node=\"secret\";"));
        link.roundTripMs = 3_000;
        begin(link);
        scheduler.runForMs(7_000, MAX_STEPS);
        assertThat(failures).isEmpty();
        assertThat(logins).isEqualTo(1);
    }

    @Test
    void theNodeLogsInAgainBeforeEachSessionEnds() {
        ConnectionAuthentication broker = broker("PLAIN", "user_node=\"secret\";");
        LinkLogin login = begin(new Link(broker));
        assertThat(login.isRunning()).isTrue();
        scheduler.runForMs(1, MAX_STEPS);
        assertThat(logins).isEqualTo(1);
        assertThat(login.isRunning()).isFalse();
        scheduler.runForMs(10 * SESSION_MS, MAX_STEPS, 1_000,
                () -> assertThat(broker.hasExpired()).isFalse());
        assertThat(logins).isBetween(11, 13);
        assertThat(failures).isEmpty();

        shard.run(login::end);
        scheduler.runForMs(2 * SESSION_MS, MAX_STEPS);
        assertThat(broker.hasExpired()).isTrue();
    }

    @Test
    void aRefusalIsToldWithItsReason() {
        begin(new Link(broker("PLAIN", "user_node=\"another\";")));
        scheduler.runForMs(1, MAX_STEPS);
        assertThat(failures).containsExactly(
                "it rejected this node's credentials: Authentication failed: Invalid username or password");
        failures.clear();
        begin(new Link(broker("SCRAM-SHA-256", ";")));
        scheduler.runForMs(1, MAX_STEPS);
        assertThat(failures).singleElement().asString().contains("it does not enable PLAIN")
                .contains("[SCRAM-SHA-256]");
    }

    @Test
    void aBrokerThatDoesNotRespondIsGivenUp() {
        Link link = new Link(broker("PLAIN", "user_node=\"secret\";"));
        link.isHanging = true;
        begin(link);
        scheduler.runForMs(LinkProfile.OWN_CLUSTER.handshakeMs() + 1, MAX_STEPS);
        assertThat(failures).singleElement().asString().contains("did not complete within");
    }
}

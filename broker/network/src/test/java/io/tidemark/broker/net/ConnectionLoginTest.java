package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.wire.ResponseDecoder;
import io.tidemark.common.wire.WireLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

/** Logs in over a socket; {@code ConnectionAuthenticationTest} has the order of messages. */
class ConnectionLoginTest {
    private static final byte[] ANN = "\0ann\0secret".getBytes(StandardCharsets.UTF_8);
    private static final byte[] WRONG = "\0ann\0wrong".getBytes(StandardCharsets.UTF_8);
    private static final short VERSION = 1;
    private static final int DELAY_MS = 50;
    private static final int MAX_TOKEN_BYTES = 1_000;
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 1 << 20, 0, 60_000, 30_000);

    private static TestNetwork network(NetLimits limits, String... settings) throws IOException {
        return new TestNetwork(limits, Integer.MAX_VALUE, 1, SystemClock.INSTANCE, """
                listeners=CLIENT://127.0.0.1:0
                inter.broker.listener.name=CLIENT
                listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                sasl.enabled.mechanisms=PLAIN
                sasl.mechanism.inter.broker.protocol=PLAIN
                sasl.server.max.receive.size=%d
                connection.failed.authentication.delay.ms=%d
                listener.name.client.plain.sasl.jaas.config=%s required username="ann" password="secret" \
                user_ann="secret";
                %s
                """.formatted(MAX_TOKEN_BYTES, DELAY_MS,
                "org.apache.kafka.common.security.plain.PlainLoginModule",
                String.join("\n", settings)));
    }

    private static ApiMessage call(RawClient client, ApiKeys key, short version, ApiMessage request)
            throws IOException {
        client.send(RawClient.frame(key, version, 1, request));
        return new ResponseDecoder(WireLimits.RESPONSES)
                .decode(key, version, Unpooled.wrappedBuffer(client.receive())).body();
    }

    private static void handshake(RawClient client, short version) throws IOException {
        call(client, ApiKeys.SASL_HANDSHAKE, version, new SaslHandshakeRequestData().setMechanism("PLAIN"));
    }

    private static SaslAuthenticateResponseData authenticate(RawClient client, byte[] token)
            throws IOException {
        return (SaslAuthenticateResponseData) call(client, ApiKeys.SASL_AUTHENTICATE, VERSION,
                new SaslAuthenticateRequestData().setAuthBytes(token));
    }

    private static void sendMetadataRequest(RawClient client) throws IOException {
        client.send(RawClient.frame(ApiKeys.METADATA, VERSION, 2, new MetadataRequestData().setTopics(null)));
    }

    /** The log line may follow the end of the connection. */
    private static void requireRefusal(TestNetwork network, String cause) throws InterruptedException {
        Waits.until("the refusal is logged", () -> !network.refusals.isEmpty());
        assertThat(network.refusals).singleElement().asString().contains(cause);
    }

    @Test
    void requestsAreServedForThePrincipalThatHasLoggedIn() throws Exception {
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            AtomicReference<KafkaPrincipal> sender = new AtomicReference<>();
            network.sender = connection -> sender.set(connection.principal());
            handshake(client, VERSION);
            assertThat(authenticate(client, ANN).errorCode()).isEqualTo(Errors.NONE.code());
            sendMetadataRequest(client);
            network.request(0);
            assertThat(sender.get()).hasToString("User:ann");
        }
    }

    @Test
    void tokensMayComeWithoutAHeader() throws Exception {
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            handshake(client, (short) 0);
            client.send(ByteBuffer.allocate(Integer.BYTES + ANN.length).putInt(ANN.length).put(ANN).array());
            assertThat(client.receive().remaining()).isZero();
            sendMetadataRequest(client);
            network.request(0);
        }
    }

    @Test
    void nothingIsServedBeforeALogin() throws Exception {
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            sendMetadataRequest(client);
            assertThat(client.isClosed()).isTrue();
            assertThat(network.requests).isEmpty();
            assertThat(network.counters.count(CloseReason.NOT_AUTHENTICATED)).isEqualTo(1);
            requireRefusal(network, "security.protocol");
        }
    }

    @Test
    void aFailureIsAnsweredLate() throws Exception {
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            handshake(client, VERSION);
            long start = System.nanoTime();
            assertThat(authenticate(client, WRONG).errorMessage())
                    .isEqualTo("Authentication failed: Invalid username or password");
            assertThat(System.nanoTime() - start)
                    .isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(DELAY_MS));
            assertThat(client.isClosed()).isTrue();
            requireRefusal(network, "User:ann sent a wrong password");
        }
    }

    @Test
    void aClientThatDoesNotWaitForTheFailureIsLoggedAndLeavesNoMemoryBehind() throws Exception {
        try (TestNetwork network = network(LIMITS)) {
            try (RawClient client = network.client()) {
                handshake(client, VERSION);
                client.send(RawClient.frame(ApiKeys.SASL_AUTHENTICATE, VERSION, 1,
                        new SaslAuthenticateRequestData().setAuthBytes(WRONG)));
                Waits.until("the token is there", () -> !network.refusals.isEmpty());
            }
            Waits.until("the connection has ended", () -> network.ended.get() == 1);
            Waits.until("the memory is free", () -> network.memory.used() == 0);
            requireRefusal(network, "User:ann sent a wrong password");
        }
    }

    @Test
    void aTokenThatIsTooLargeIsNotRead() throws Exception {
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            handshake(client, (short) 0);
            client.send(ByteBuffer.allocate(Integer.BYTES).putInt(MAX_TOKEN_BYTES + 1).array());
            assertThat(client.isClosed()).isTrue();
            requireRefusal(network, "failed to parse");
        }
    }

    @Test
    void halfALoginEnds() throws Exception {
        try (TestNetwork network = network(new NetLimits(1 << 20, 1 << 20, 0, 60_000, 100));
                RawClient client = network.client()) {
            handshake(client, VERSION);
            assertThat(client.isClosed()).isTrue();
            requireRefusal(network, "did not authenticate within 100 ms");
        }
    }

    @Test
    void anExpiredSessionEndsWithTheNextRequest() throws Exception {
        try (TestNetwork network = network(LIMITS, "connections.max.reauth.ms=1");
                RawClient client = network.client()) {
            handshake(client, VERSION);
            assertThat(authenticate(client, ANN).sessionLifetimeMs()).isEqualTo(1);
            long start = System.nanoTime();
            Waits.until("the session is over",
                    () -> System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(5));
            sendMetadataRequest(client);
            assertThat(client.isClosed()).isTrue();
            requireRefusal(network, "session expired");
        }
    }

    @Test
    void aLoginNeedsNoShardAndTheFirstRequestIsServedOnOne() throws Exception {
        BlockedThreads blocked = new BlockedThreads();
        try (TestNetwork network = network(LIMITS); RawClient client = network.client()) {
            AtomicBoolean wasOnShard = new AtomicBoolean();
            network.sender = _ -> wasOnShard.set(network.shard(0).inShard());
            blocked.blockOneOf(network.shard(0));
            try {
                handshake(client, VERSION);
                assertThat(authenticate(client, ANN).errorCode()).isEqualTo(Errors.NONE.code());
                sendMetadataRequest(client);
            } finally {
                blocked.releaseAll();
            }
            network.request(0);
            assertThat(wasOnShard).isTrue();
        }
    }
}

package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.admission.AcceptedChannels;
import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.common.tls.CloseNotify;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsListenerTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final X509Bundle NODE = AUTHORITY.issue("CN=node");
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);

    private static final int FLOOD = 1_000;

    @TempDir
    Path directory;

    private final BlockedThreads blocked = new BlockedThreads();

    @AfterEach
    void releaseThreads() {
        blocked.releaseAll();
    }

    private TestNetwork listen(String settings) throws IOException {
        return TestNetwork.encrypted(LIMITS, AUTHORITY.settings(directory, NODE) + settings);
    }

    private static byte[] apiVersions(int correlationId) {
        return RawClient.frame(ApiKeys.API_VERSIONS, (short) 3, correlationId,
                new ApiVersionsRequestData().setClientSoftwareName("a").setClientSoftwareVersion("1"));
    }

    private static void requireAnswer(TestNetwork network, RawClient client, int request) throws Exception {
        client.send(apiVersions(request));
        network.request(request).responder().respond(new ApiVersionsResponseData());
        assertThat(client.receiveCorrelationId()).isEqualTo(request);
    }

    /** Java's engine serves the listener with a chosen cipher suite. */
    @ParameterizedTest
    @CsvSource({"TLSv1.3, ''", "TLSv1.2, ''", "TLSv1.3, ssl.cipher.suites=TLS_AES_128_GCM_SHA256"})
    void requestsAreAnsweredOverTls(String protocol, String settings) throws Exception {
        try (TestNetwork network = listen(settings);
                RawClient client = new TlsClient(AUTHORITY, null).connect(network.port(), protocol)) {
            for (int request = 0; request < 3; request++)
                requireAnswer(network, client, request);
        }
    }

    @Test
    void aCertificateNamesThePrincipal() throws Exception {
        Set<String> principals = ConcurrentHashMap.newKeySet();
        try (TestNetwork network = listen("""
                ssl.client.auth=requested
                ssl.principal.mapping.rules=RULE:^CN=(.*?),.*$/$1/L,DEFAULT
                """)) {
            network.sender = connection -> principals.add(connection.principal().toString());
            List<String> subjects = List.of("CN=Ann,O=Sea", "CN=bob");
            for (int i = 0; i < subjects.size(); i++) {
                try (RawClient client = new TlsClient(AUTHORITY, AUTHORITY.issue(subjects.get(i)))
                        .connect(network.port())) {
                    requireAnswer(network, client, i);
                }
            }
            try (RawClient client = new TlsClient(AUTHORITY, null).connect(network.port())) {
                requireAnswer(network, client, subjects.size());
            }
            assertThat(principals).containsExactlyInAnyOrder("User:ann", "User:CN=bob", "User:ANONYMOUS");
        }
    }

    @Test
    void clientsWithoutAValidCertificateAreRefusedWithinASecond() throws Exception {
        try (TestNetwork network = listen("ssl.client.auth=required\n")) {
            List<X509Bundle> refused = List.of(
                    AUTHORITY.issue("CN=late", Instant.now().minusSeconds(60)),
                    new TestAuthority("foreign").issue("CN=stranger"));
            for (X509Bundle each : refused)
                requireRefused(network, each);
            assertThat(network.refusals).anyMatch(line -> line.contains("certificate has expired; renew it"))
                    .anyMatch(line -> line.contains("no certificate from a CA that this node trusts"))
                    .hasSize(refused.size());
        }
    }

    private static void requireRefused(TestNetwork network, X509Bundle own) throws Exception {
        TlsClient prepared = new TlsClient(AUTHORITY, own);
        long before = System.currentTimeMillis();
        assertThatThrownBy(() -> {
            try (RawClient client = prepared.connect(network.port())) {
                client.send(apiVersions(0));
                client.receive();
            }
        }).isInstanceOf(IOException.class);
        assertThat(System.currentTimeMillis() - before).isLessThan(1_000);
    }

    @Test
    void aPlaintextClientIsRefusedOnATlsPort() throws Exception {
        try (TestNetwork network = listen(""); RawClient client = network.client()) {
            client.send(apiVersions(0));
            assertThat(client.isClosed()).isTrue();
            Waits.until("it is counted", () -> network.counters.count(CloseReason.TLS_HANDSHAKE) == 1);
            assertThat(network.refusals).singleElement().asString().contains("the peer does not use TLS",
                    "set its security.protocol");
        }
    }

    @Test
    void aFloodOfRefusedConnectionsLeavesNothingBehindAndOthersAreServed() throws Exception {
        try (TestNetwork network = listen("");
                RawClient good = new TlsClient(AUTHORITY, null).connect(network.port())) {
            for (int i = 0; i < FLOOD; i++) {
                try (RawClient client = network.client()) {
                    client.send(apiVersions(i));
                }
                if (i % 100 == 0)
                    requireAnswer(network, good, i / 100);
            }
            // The last ones are accepted only after their clients have gone.
            Waits.until("all are refused",
                    () -> network.counters.count(CloseReason.TLS_HANDSHAKE) == FLOOD);
            Waits.until("only the good one is left", () -> network.counters.open() == 1);
            assertThat(network.refusals).hasSize(1);
        }
    }

    @Test
    void aTlsClientIsRefusedOnAPlaintextPort() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE)) {
            assertThatThrownBy(() -> new TlsClient(AUTHORITY, null).connect(network.port()))
                    .isInstanceOf(IOException.class);
            assertThat(network.refusals).singleElement().asString().contains("the client uses TLS",
                    "PLAINTEXT", "security.protocol");
        }
    }

    /** Java's engine serves a listener that asks for certificates, and BoringSSL the others. */
    @ParameterizedTest
    @CsvSource({"TLSv1.3, none", "TLSv1.2, none", "TLSv1.3, required", "TLSv1.2, required"})
    void closeNotifyIsAnswered(String protocol, String clientAuth) throws Exception {
        try (TestNetwork network = listen("ssl.client.auth=" + clientAuth)) {
            CloseNotify.requireAnswer(network.port(), AUTHORITY, protocol);
            Waits.until("the connection has ended", () -> network.ended.get() == 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3, none", "TLSv1.2, none", "TLSv1.3, requested", "TLSv1.2, requested"})
    void aHandshakeNeedsNoShardAndTheFirstRequestIsServedOnOne(String protocol, String clientAuth)
            throws Exception {
        try (TestNetwork network = listen("ssl.client.auth=" + clientAuth)) {
            List<Boolean> wasOnShard = new CopyOnWriteArrayList<>();
            network.work = _ -> wasOnShard.add(network.shard(0).inShard());
            blocked.blockOneOf(network.shard(0));
            try (RawClient client = new TlsClient(AUTHORITY, null).connect(network.port(), protocol)) {
                blocked.releaseAll();
                requireAnswer(network, client, 0);
            }
            assertThat(wasOnShard).containsExactly(true);
        }
    }

    @Test
    void whileAShardIsStuckAConnectionGoesOnToTheStandby() throws Exception {
        try (TestNetwork network = listen("")) {
            network.divert();
            try (RawClient client = new TlsClient(AUTHORITY, null).connect(network.port())) {
                requireAnswer(network, client, 0);
                ConnectionShard shard = network.request(0).connection().shard();
                assertThat(shard.host()).isEqualTo(network.hosts.standby());

                network.hosts.setAnyShardStuck(false);
                Waits.until("it is on the shard", () -> shard.host().equals(network.shard(0)));
                requireAnswer(network, client, 1);
            }
        }
    }

    @Test
    void aRequestBetweenTheHandshakeAndAnImmediateCloseIsHandled() throws Exception {
        try (TestNetwork network = listen("")) {
            TlsClient clients = new TlsClient(AUTHORITY, null);
            for (int i = 0; i < 50; i++) {
                try (RawClient client = clients.connect(network.port(), "TLSv1.2")) {
                    client.send(apiVersions(i));
                }
                network.request(i).responder().respondNothing();
            }
            Waits.until("all have ended", () -> network.ended.get() == 50);
        }
    }

    @Test
    void connectionsBeyondTheQueueOfHandshakesWaitInTheBacklogAndOthersAreServed() throws Exception {
        int storm = AcceptedChannels.MAX_UNTAKEN + 40;
        try (TestNetwork network = listen("");
                RawClient earlier = new TlsClient(AUTHORITY, null).connect(network.port())) {
            requireAnswer(network, earlier, 0);
            blocked.blockOneOf(network.hosts.next("SSL"));
            for (int i = 1; i <= storm; i++) {
                network.client().close();
                int accepted = Math.min(i, AcceptedChannels.MAX_UNTAKEN);
                if (i % 32 == 0) // so that the backlog does not overflow
                    Waits.until("they are accepted", () -> network.queuedCount() >= accepted);
            }
            requireAnswer(network, earlier, 1);
            int queued = network.queuedCount();
            blocked.releaseAll();

            assertThat(queued).isEqualTo(AcceptedChannels.MAX_UNTAKEN);
            Waits.until("all are taken", () -> network.counters.accepted() == 1 + storm);
        }
    }
}

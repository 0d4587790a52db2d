package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.broker.http.RawHttpClient.Response;
import io.tidemark.common.sasl.SampleLoginPlugins.EmployeeBuilder;
import io.tidemark.common.sasl.SampleLoginPlugins.UserDirectory;
import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.common.tls.CloseNotify;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins by passwords, tokens and certificates, and what ends them. */
@Timeout(60)
class HttpSecurityTest {
    private static final String JAAS = "listener.name.clients.plain.sasl.jaas.config";
    private static final String USERS = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PASSWORDS = "sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512,PLAIN\n"
            + JAAS + "="
            + USERS + "user_bob=\"b\" user_admin=\"a\";\n";
    private static final String HTTPS = "http.listener=https://127.0.0.1:0\n";
    private static final String BUILDER = "principal.builder.class=" + EmployeeBuilder.class.getName() + "\n";
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");

    @TempDir
    Path directory;
    private final List<TestHttpNode> started = new ArrayList<>();

    private TestHttpNode start(String protocol, String settings) throws Exception {
        started.add(new TestHttpNode(directory, TestHttpNode.LIMITS, protocol,
                AUTHORITY.settings(directory, AUTHORITY.issue("CN=node")) + settings));
        return started.getLast();
    }

    @AfterEach
    @Timeout(30)
    void stop() throws Exception {
        for (TestHttpNode each : started)
            each.close();
    }

    private static String basic(String pair) {
        return "Authorization: Basic "
                + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    private static SocketFactory tls(TestAuthority trusted, @Nullable X509Bundle own) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own == null ? null : own.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {trusted.trustManager()}, null);
        return context.getSocketFactory();
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void aChangedPasswordAndARemovedUserFailAtTheNextRequest(ScramMechanism mechanism) throws Exception {
        TestHttpNode node = start("SASL_PLAINTEXT", PASSWORDS);
        node.setUser(mechanism, "ann", "sé:cret");
        RawHttpClient client = node.connect();
        assertThat(client.get("/user", basic("ann:sé:cret")).body()).isEqualTo("ann");
        node.setUser(mechanism, "ann", "next");
        assertThat(client.get("/user", basic("ann:sé:cret")).status()).isEqualTo(401);
        assertThat(node.refusals).singleElement().asString().endsWith("User:ann sent a wrong password");
        assertThat(node.connect().get("/user", basic("ann:next")).body()).isEqualTo("ann");
        node.setUser(mechanism, "other", "next");
        assertThat(node.connect().get("/user", basic("ann:next")).status()).isEqualTo(401);
    }

    @Test
    void aChangedPasswordFailsAtTheNextPartOfAStream() throws Exception {
        TestHttpNode node = start("SASL_PLAINTEXT", PASSWORDS);
        node.setUser(ScramMechanism.SCRAM_SHA_256, "ann", "first");
        RawHttpClient client = node.connect().send(
                "POST /records/parts HTTP/1.1\n" + basic("ann:first")
                        + "\nTransfer-Encoding: chunked\n\n2\na;\n");
        assertThat(client.readHead()).contains(" 200 ");

        node.setUser(ScramMechanism.SCRAM_SHA_256, "ann", "next");

        assertThat(client.send("2\nb;\n0\n\n").readRest()).contains("a;", "credentials are not valid")
                .doesNotContain("b;");
    }

    @Test
    void eachRequestHasTheRightsOfItsOwnLoginUntilThatIsRevoked() throws Exception {
        TestHttpNode node = start("SASL_SSL", PASSWORDS + HTTPS + """
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin
                """);
        RawHttpClient client = node.connect(tls(AUTHORITY, null));
        String large = "x".repeat(200_000);
        assertThat(
                client.send("POST /body HTTP/1.1\n" + basic("bob:b") + "\nContent-Length: 200000\n\n" + large)
                        .read().body())
                .isEqualTo(large);
        assertThat(client.get("/admin", basic("admin:a")).body()).isEqualTo("true");
        assertThat(client.get("/admin", basic("bob:b")).body()).isEqualTo("false");
        node.reconfigure(Map.of(JAAS, USERS + "user_admin=\"a\";"));
        assertThat(client.get("/admin", basic("bob:b")).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void pluginsCheckThePasswordAndBuildThePrincipal(String mechanism) throws Exception {
        TestHttpNode node = start("SASL_PLAINTEXT",
                BUILDER + "directory.password=secret\nsasl.enabled.mechanisms=" + mechanism
                        + "\nsasl.server.callback.handler.class=" + UserDirectory.class.getName());
        node.setUser(ScramMechanism.SCRAM_SHA_256, "ann", "stored");

        assertThat(node.connect().get("/user", basic("ann:secret")).body()).isEqualTo("ann@SASL_PLAINTEXT");
        assertThat(node.connect().get("/user", basic("ann:stored")).status()).isEqualTo(401);
        assertThat(node.connect().get("/user", basic("throw:secret")).status()).isEqualTo(401);
    }

    @Test
    void aPrincipalBuilderNamesClientsWithoutALogin() throws Exception {
        assertThat(start("PLAINTEXT", BUILDER).connect().get("/user").body())
                .isEqualTo("ANONYMOUS@PLAINTEXT");
        assertThat(start("SSL", BUILDER + HTTPS + "ssl.client.auth=required")
                .connect(tls(AUTHORITY, AUTHORITY.issue("CN=ann"))).get("/user").body())
                .isEqualTo("CN=ann@SSL");
    }

    @Test
    void aRequestWithoutALoginIsChallengedBeforeItsBody() throws Exception {
        Response response = start("SASL_PLAINTEXT", PASSWORDS).connect()
                .send("POST / HTTP/1.1\nExpect: 100-continue\nContent-Length: 9\n\n").read();
        assertThat(response.head()).contains("401", "WWW-Authenticate: Basic realm=")
                .doesNotContain("Bearer");
    }

    @Test
    void allFailuresGetTheSameLateAnswer() throws Exception {
        TestHttpNode node = start("SASL_PLAINTEXT",
                PASSWORDS + "listener.name.brokers.plain.sasl.jaas.config=" + USERS
                        + "user_node=\"s3cret\";");
        node.setUser(ScramMechanism.SCRAM_SHA_256, "ann", "a");
        Set<Response> answers = new HashSet<>();
        for (String header : List.of(basic("bob:s3cret"), basic("node:s3cret"), basic("ann:"),
                basic("ann:a\0"),
                basic(":b"), basic("s3cret"), "Authorization: Basic =", "Authorization: Bearer s3cret")) {
            long beginNanos = System.nanoTime();
            answers.add(node.connect().get("/", header));
            assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isGreaterThan(Duration.ofMillis(99));
        }
        assertThat(answers).extracting(Response::status).containsExactly(401);
        assertThat(node.refusals).hasSize(4).noneMatch(line -> line.contains("s3cret"));
    }

    @Test
    void manyFailuresOfOneAddressAreLimitedWhileCachedLoginsPass() throws Exception {
        TestHttpNode node = start("SASL_PLAINTEXT",
                PASSWORDS + "connection.failed.authentication.delay.ms=2000");
        RawHttpClient known = node.connect();
        assertThat(known.get("/user", basic("bob:b")).body()).isEqualTo("bob");
        List<RawHttpClient> clients = new ArrayList<>();
        while (clients.size() <= HttpLogins.MAX_CHECKS_PER_ADDRESS)
            clients.add(node.connect());
        for (int i = 0; i < clients.size(); i++)
            clients.get(i).send("GET / HTTP/1.1\n" + basic("user" + i + ":wrong") + "\n\n");
        assertThat(known.get("/user", basic("bob:b")).body()).isEqualTo("bob");
        List<Integer> statuses = new ArrayList<>();
        for (RawHttpClient each : clients)
            statuses.add(each.read().status());
        assertThat(statuses).containsOnly(401, 429).containsOnlyOnce(429);
        assertThat(known.get("/user", basic("admin:a")).body()).isEqualTo("admin");
    }

    @Test
    void aTokenOfTheIssuerWorksUntilItExpires() throws Exception {
        TokenIssuer issuer = new TokenIssuer();
        TestHttpNode node = start("SASL_PLAINTEXT", """
                sasl.enabled.mechanisms=OAUTHBEARER
                sasl.oauthbearer.jwks.endpoint.url=%s
                sasl.oauthbearer.expected.audience=%s
                sasl.oauthbearer.expected.issuer=%s
                """.formatted(issuer.publish(directory.resolve("keys")), TokenIssuer.AUDIENCE,
                TokenIssuer.NAME));
        String bearer = "Authorization: Bearer " + issuer.sign(TokenIssuer.claims("ann"));
        assertThat(node.connect().get("/user", bearer).body()).isEqualTo("ann");
        assertThat(node.connect()
                .get("/", "Authorization: Bearer " + new TokenIssuer().sign(TokenIssuer.claims("ann")))
                .head()).contains("401", "WWW-Authenticate: Bearer");
        assertThat(node.refusals).singleElement().asString().contains("access token");
        node.setUser(ScramMechanism.SCRAM_SHA_256, "ann", "a");
        assertThat(node.connect().get("/", basic("ann:a")).status()).as("SCRAM is not offered")
                .isEqualTo(401);
        node.clock.jumpWallMs(Duration.ofDays(1).toMillis());
        assertThat(node.connect().get("/", bearer).status()).isEqualTo(401);
    }

    @Test
    void aRequiredCertificateIsMappedToItsPrincipal() throws Exception {
        TestHttpNode node = start("SSL", HTTPS + """
                listener.name.clients.ssl.client.auth=required
                listener.name.clients.ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/L
                """);
        try (RawHttpClient ann = node.connect(tls(AUTHORITY, AUTHORITY.issue("CN=Ann")))) {
            assertThat(ann.get("/user").body()).isEqualTo("ann");
        }
        try (RawHttpClient unmapped = node.connect(tls(AUTHORITY, AUTHORITY.issue("O=Sea")))) {
            assertThat(unmapped.get("/user").status()).isEqualTo(403);
        }
        assertThatThrownBy(() -> node.connect(tls(AUTHORITY, null)).get("/")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> node.connect().get("/")).isInstanceOf(IOException.class);
        node.awaitMetric("tidemark_http_connections 0");
        assertThat(node.refusals).anyMatch(line -> line.contains("begin its URL with https://"));
    }

    @Test
    void aCertificateDoesNotReplaceALogin() throws Exception {
        TestHttpNode node = start("SASL_SSL",
                PASSWORDS + HTTPS + "listener.name.clients.ssl.client.auth=required");
        assertThat(node.connect(tls(AUTHORITY, AUTHORITY.issue("CN=node"))).get("/").status()).isEqualTo(401);
    }

    @Test
    void certificatesThatAreRequiredAtRunTimeCloseAListenerWithoutTls() throws Exception {
        TestHttpNode node = start("SSL", "");
        assertThat(node.connect().get("/user").body()).isEqualTo("ANONYMOUS");
        node.reconfigure(Map.of("listener.name.clients.ssl.client.auth", "required"));
        assertThat(node.connect().get("/user").status()).isEqualTo(403);
    }

    @Test
    void theNodesCertificateIsReloadedAndMonitoredEvenIfOnlyHttpUsesIt() throws Exception {
        TestHttpNode node = start("PLAINTEXT", HTTPS);
        assertThat(node.metrics()).contains("expiry_timestamp_seconds{listener=\"http\"");
        TestAuthority next = new TestAuthority("next");
        Path keys = Files.writeString(directory.resolve("next.pem"),
                TestAuthority.pem(next.issue("CN=node")));
        node.reconfigure(Map.of("listener.name.clients.ssl.keystore.location", keys.toString()));
        assertThat(node.connect(tls(next, null)).get("/").status()).isEqualTo(200);
    }

    /** Java's engine serves a listener that asks for certificates, and BoringSSL the others. */
    @ParameterizedTest
    @CsvSource({"TLSv1.3, none", "TLSv1.2, none", "TLSv1.3, required", "TLSv1.2, required"})
    void closeNotifyIsAnswered(String protocol, String clientAuth) throws Exception {
        TestHttpNode node = start("SSL", HTTPS + "listener.name.clients.ssl.client.auth=" + clientAuth);
        CloseNotify.requireAnswer(node.listener.endpoint().port(), AUTHORITY, protocol);
    }
}

package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.replication.objectstore.BytesContent;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** A refused certificate or request is reported as such, and not as a problem of the network. */
class S3TlsTest {
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

    private final X509Bundle authority = new CertificateBuilder().subject("CN=private")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();

    S3TlsTest() throws Exception {}

    private static CertificateBuilder store() {
        return new CertificateBuilder().subject("CN=store");
    }

    @Test
    void aPrivateCaIsReportedWithTheWayToTrustIt() {
        assertThatThrownBy(() -> read(store().addSanIpAddress("127.0.0.1"), false))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("is not signed by a trusted CA", "-Djavax.net.ssl.trustStore=");
    }

    @Test
    void aCertificateForAnotherNameIsReported() {
        assertThatThrownBy(() -> read(store().addSanDnsName("other.example"), true))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("use one of its names");
    }

    @Test
    void anExpiredCertificateIsReported() {
        assertThatThrownBy(() -> read(
                store().addSanIpAddress("127.0.0.1").notBefore(LONG_AGO).notAfter(LONG_AGO.plusSeconds(1)),
                true))
                .isInstanceOf(IOException.class).hasMessageContaining("is not valid at this time");
    }

    @Test
    void credentialsThatAreRefusedBeforeTheBodyIsReadAreReported() {
        BytesContent content = new BytesContent(new byte[(int) S3Upload.PART_BYTES]);
        assertThatThrownBy(
                () -> run(store().addSanIpAddress("127.0.0.1"), true, store -> store.put("a", content)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("refuses the node's credentials (SignatureDoesNotMatch)");
    }

    private static void refuse(HttpExchange exchange) throws IOException {
        byte[] body = ScriptedServer.Response.error(403, "SignatureDoesNotMatch").body()
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(403, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void read(CertificateBuilder certificate, boolean isTrusted) throws Throwable {
        run(certificate, isTrusted, store -> store.read("a", 0, 1));
    }

    private void run(CertificateBuilder certificate, boolean isTrusted,
            ThrowingConsumer<ObjectStore> operation)
            throws Throwable {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(certificate.buildIssuedBy(authority).toKeyManagerFactory().getKeyManagers(), null, null);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        HttpsServer server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", S3TlsTest::refuse);
        server.start();
        TestClients.isolate();
        S3Connection connection = TestClients
                .connection(URI.create("https://127.0.0.1:" + server.getAddress().getPort()));
        S3ClientBuilder client = S3ClientFactory.builder(connection)
                .credentialsProvider(AnonymousCredentialsProvider.create());
        if (isTrusted)
            client.httpClientBuilder(UrlConnectionHttpClient.builder()
                    .tlsTrustManagersProvider(() -> new TrustManager[] {authority.toTrustManager()}));
        try (ObjectStore store = S3Store.of(client.build(), new RemoteStorageUrl.Bucket(S3Server.BUCKET, ""),
                connection, S3Upload.PART_BYTES)) {
            operation.acceptThrows(store);
        } finally {
            server.stop(0);
        }
    }
}

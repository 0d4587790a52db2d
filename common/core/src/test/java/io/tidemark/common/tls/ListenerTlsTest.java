package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerTlsTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final X509Bundle NODE = AUTHORITY.issue("CN=node");

    @TempDir
    Path directory;

    private static NodeConfig config(String settings) {
        return NodeConfigs.of("process.roles=broker", "node.id=1", "controller.quorum.voters=9@127.0.0.1:9",
                "controller.listener.names=CONTROLLER", "log.dirs=/data",
                "listeners=SECURE://127.0.0.1:0,PLAIN://127.0.0.1:0", "inter.broker.listener.name=PLAIN",
                "listener.security.protocol.map=SECURE:SSL,PLAIN:PLAINTEXT,CONTROLLER:PLAINTEXT", settings);
    }

    private static TlsSettings settings(String settings) {
        return TlsSettings.of(config(settings), "SECURE", SecurityProtocol.SSL);
    }

    private static ListenerTls load(String settings) throws IOException {
        return ListenerTls.load(config(settings),
                newest -> TlsSettings.of(newest, "SECURE", SecurityProtocol.SSL), ListenerPeers.NODES);
    }

    private String trust() throws IOException {
        return "ssl.truststore.type=PEM\nssl.truststore.location="
                + Files.writeString(directory.resolve("trusted.pem"), AUTHORITY.pem()) + "\n";
    }

    private static String inPlace(String pem) {
        return pem.strip().replace("\r", "").replace("\n", "\\n");
    }

    /** Returns the subject that a context shows to its peers. */
    private static String subject(ListenerTls tls) throws Exception {
        return HandshakeInMemory.between(tls.server(), tls.client());
    }

    @Test
    void storesMayBeOfEachTypeAndSetForTheListenerAlone() throws Exception {
        assertThat(subject(load(AUTHORITY.settings(directory, NODE)))).isEqualTo("CN=node");
        for (String type : new String[] {"JKS", "PKCS12"}) {
            Path store = TestAuthority.store(directory.resolve("keys." + type), type, NODE);
            assertThat(subject(load("""
                    listener.name.secure.ssl.keystore.type=%s
                    listener.name.secure.ssl.keystore.location=%s
                    listener.name.secure.ssl.keystore.password=%s
                    ssl.keystore.location=/nowhere
                    """.formatted(type, store, TestAuthority.PASSWORD) + trust()))).isEqualTo("CN=node");
        }
        assertThat(subject(load("""
                ssl.keystore.type=PEM
                ssl.keystore.key=%s
                ssl.keystore.certificate.chain=%s
                ssl.truststore.type=PEM
                ssl.truststore.certificates=%s
                """.formatted(inPlace(NODE.getPrivateKeyPEM()), inPlace(NODE.getCertificatePathPEM()),
                inPlace(AUTHORITY.pem()))))).isEqualTo("CN=node");
    }

    @Test
    void javasEngineServesChosenCipherSuites() throws Exception {
        ListenerTls tls = load(
                AUTHORITY.settings(directory, NODE) + "ssl.cipher.suites=TLS_AES_256_GCM_SHA384\n");
        assertThat(tls.server().newEngine(UnpooledByteBufAllocator.DEFAULT).getEnabledCipherSuites())
                .containsExactly("TLS_AES_256_GCM_SHA384");
        assertThat(subject(tls)).isEqualTo("CN=node");
    }

    @Test
    void aChangedFileIsUsedForNewConnectionsUnlessItIsUnusable() throws Exception {
        String settings = AUTHORITY.settings(directory, NODE);
        DynamicBrokerConfig newest = new DynamicBrokerConfig(config(settings), Map.of(), Map.of());
        ListenerTls tls = load(settings);
        SslContext before = tls.server();
        assertThat(tls.exchange(settings(settings))).isFalse();
        assertThat(tls.server()).isSameAs(before);

        Files.delete(directory.resolve("keys.pem"));
        assertThatThrownBy(() -> tls.exchange(settings(settings))).isInstanceOf(IOException.class)
                .hasMessageContainingAll("SECURE", "keys.pem is missing");
        write("no key at all", 1);
        assertThatThrownBy(() -> tls.exchange(settings(settings))).isInstanceOf(IOException.class)
                .hasMessageContaining("SECURE");
        write(TestAuthority.pem(AUTHORITY.issue("CN=another")), 2);
        assertThatThrownBy(() -> tls.exchange(settings(settings))).hasMessageContaining("DistinguishedName");
        write(TestAuthority.pem(new TestAuthority("foreign").issue("CN=node")), 3);
        assertThatThrownBy(() -> tls.exchange(settings(settings))).isInstanceOf(IOException.class);
        tls.use(newest);
        assertThat(tls.server()).isSameAs(before);

        write(TestAuthority.pem(AUTHORITY.issue("CN=node")), 4);
        tls.use(newest);
        assertThat(tls.server()).isNotSameAs(before);
        assertThat(subject(tls)).isEqualTo("CN=node");
    }

    @Test
    void aDirectoryWithKeyAndCertificateIsReadAgainOnceBothMatch() throws Exception {
        Path key = Files.writeString(directory.resolve("tls.key"), NODE.getPrivateKeyPEM());
        Path certificate = Files.writeString(directory.resolve("tls.crt"), NODE.getCertificatePathPEM());
        String settings = trust() + "ssl.allow.dn.changes=true\nssl.keystore.type=PEM\nssl.keystore.location="
                + directory;
        ListenerTls tls = load(settings);
        X509Bundle next = AUTHORITY.issue("CN=next");

        Files.setLastModifiedTime(Files.writeString(key, next.getPrivateKeyPEM()), FileTime.fromMillis(0));
        assertThatThrownBy(() -> tls.exchange(settings(settings))).isInstanceOf(IOException.class);
        assertThat(subject(tls)).isEqualTo("CN=node");

        Files.writeString(certificate, next.getCertificatePathPEM());
        assertThat(tls.exchange(settings(settings))).isTrue();
        assertThat(subject(tls)).isEqualTo("CN=next");
    }

    private void write(String pem, int age) throws IOException {
        Path file = Files.writeString(directory.resolve("keys.pem"), pem);
        Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH.plusSeconds(age)));
    }

    @Test
    void aSettingThatIsChangedAtRunTimeIsUsed() throws Exception {
        String settings = AUTHORITY.settings(directory, NODE) + "ssl.allow.dn.changes=true\n";
        ListenerTls tls = load(settings);
        Path another = Files.writeString(directory.resolve("another.pem"),
                TestAuthority.pem(AUTHORITY.issue("CN=another")));
        String key = "listener.name.secure.ssl.keystore.location";
        DynamicBrokerConfig changed = new DynamicBrokerConfig(config(settings),
                Map.of(key, another.toString()), Map.of());
        tls.validate(changed);
        assertThat(subject(tls)).isEqualTo("CN=node");
        tls.use(changed);
        assertThat(subject(tls)).isEqualTo("CN=another");
    }

    @Test
    void aNodeDoesNotStartWithoutARestrictionThatWasSetAtRunTime() throws Exception {
        String settings = AUTHORITY.settings(directory, NODE);
        DynamicBrokerConfig lostKeys = new DynamicBrokerConfig(config(settings),
                Map.of("listener.name.secure.ssl.keystore.location", "/lost"), Map.of());
        ListenerTls tls = load(settings);
        tls.useAtStart(lostKeys);
        assertThat(subject(tls)).isEqualTo("CN=node");
        assertThatThrownBy(() -> tls.useAtStart(
                lostKeys.with(Map.of("listener.name.secure.ssl.client.auth", Optional.of("required")))))
                .hasMessageContaining("/lost is missing");
    }

    @Test
    void settingsSayWhatIsMissingAndShowNoSecret() {
        assertThatThrownBy(() -> load("")).hasMessageContaining("SECURE")
                .hasMessageContaining("set ssl.keystore.location");
        TlsSettings secret = settings("ssl.keystore.password=hush");
        assertThat(secret.toString() + secret.values()).doesNotContain("hush");
    }

    @Test
    void clientsOfSaslShowACertificateOnlyIfTheirListenerAsksForIt() {
        assertThat(TlsSettings.of(config("ssl.client.auth=required"), "SECURE", SecurityProtocol.SASL_SSL)
                .text("ssl.client.auth")).isEqualTo("none");
        assertThat(TlsSettings.of(config("listener.name.secure.ssl.client.auth=required"), "SECURE",
                SecurityProtocol.SASL_SSL).text("ssl.client.auth")).isEqualTo("required");
    }
}

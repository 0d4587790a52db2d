package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and certificates in the kinds and forms in which they are issued. */
class KeyFormsTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final X509Bundle NODE = AUTHORITY.issue("CN=node");

    @TempDir
    Path directory;

    private int writes;

    private NodeConfig config(String keys, String more) throws IOException {
        String settings = AUTHORITY.settings(directory, NODE);
        Files.setLastModifiedTime(Files.writeString(directory.resolve("keys.pem"), keys),
                FileTime.fromMillis(++writes * 1_000L));
        return NodeConfigs.of(settings, "listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:SSL",
                "ssl.client.auth=required", more);
    }

    private static TlsSettings settings(NodeConfig config) {
        return TlsSettings.of(config, "SECURE", SecurityProtocol.SSL);
    }

    private ListenerTls load(String keys, ListenerPeers peers, String more) throws IOException {
        return load(config(keys, more), peers);
    }

    private static ListenerTls load(NodeConfig config, ListenerPeers peers) throws IOException {
        return ListenerTls.load(config, newest -> TlsSettings.of(newest, "SECURE", SecurityProtocol.SSL),
                peers);
    }

    private ListenerTls load(String keys, ListenerPeers peers) throws IOException {
        return load(keys, peers, "");
    }

    private static String block(String type, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
                Base64.getMimeEncoder().encodeToString(content));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "secp256r1", "secp384r1", "secp521r1", "Ed25519"})
    void eachKindOfKeyWorksForNodesAndForClients(String kind) throws Exception {
        String keys = TestAuthority.pem(AUTHORITY.issueWithKey("CN=peer", kind));
        ListenerTls peer = load(keys, ListenerPeers.NODES);
        assertThat(HandshakeInMemory.between(peer.server(), peer.client())).isEqualTo("CN=peer");

        ListenerTls ofClients = load(TestAuthority.pem(NODE), ListenerPeers.CLIENTS);
        assertThat(HandshakeInMemory.between(ofClients.server(), peer.client())).isEqualTo("CN=node");
    }

    @ParameterizedTest
    @CsvSource({"RSA, RSA PRIVATE KEY", "secp256r1, EC PRIVATE KEY", "secp521r1, EC PRIVATE KEY"})
    void aKeyMayBeInItsTraditionalForm(String kind, String type) throws Exception {
        X509Bundle node = AUTHORITY.issueWithKey("CN=node", kind);
        byte[] traditional = PrivateKeyInfo.getInstance(node.getKeyPair().getPrivate().getEncoded())
                .parsePrivateKey().toASN1Primitive().getEncoded();
        ListenerTls tls = load(
                "\uFEFFBag Attributes\n" + node.getCertificatePathPEM() + block(type, traditional),
                ListenerPeers.NODES);
        assertThat(HandshakeInMemory.between(tls.server(), tls.client())).isEqualTo("CN=node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys.pem", "trusted.pem"})
    void aFileInUtf16NeedsItsByteOrderMark(String name) throws Exception {
        NodeConfig config = config(TestAuthority.pem(NODE), "");
        Path file = directory.resolve(name);
        String text = Files.readString(file);

        Files.writeString(file, "\uFEFF" + text, StandardCharsets.UTF_16LE);
        ListenerTls tls = load(config, ListenerPeers.NODES);
        assertThat(HandshakeInMemory.between(tls.server(), tls.client())).isEqualTo("CN=node");

        Files.writeString(file, text, StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> load(config, ListenerPeers.NODES))
                .hasMessageContainingAll(name, "UTF-16 without a byte-order mark");
    }

    @Test
    void traditionalEncryptionIsRefusedWithTheWayOut() {
        String key = block("RSA PRIVATE KEY", new byte[3]).replaceFirst("\n",
                "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\n");
        assertThatThrownBy(() -> load(key + NODE.getCertificatePathPEM(), ListenerPeers.CLIENTS))
                .hasMessageContaining("openssl pkcs8 -topk8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "secp256r1", "secp384r1", "Ed25519"})
    void aCertificateWithoutItsKeyIsNeverUsed(String kind) throws Exception {
        String mixed = AUTHORITY.issueWithKey("CN=node", kind).getPrivateKeyPEM()
                + NODE.getCertificatePathPEM();
        assertThatThrownBy(() -> load(mixed, ListenerPeers.CLIENTS)).hasMessageContaining("does not match");

        ListenerTls tls = load(TestAuthority.pem(NODE), ListenerPeers.CLIENTS);
        assertThatThrownBy(() -> tls.exchange(settings(config(mixed, ""))))
                .hasMessageContaining("does not match");
        assertThat(HandshakeInMemory.between(tls.server(), tls.client())).isEqualTo("CN=node");
        assertThat(tls.exchange(settings(config(TestAuthority.pem(AUTHORITY.issue("CN=node")), ""))))
                .isTrue();
    }

    @Test
    void norIsOneInAKeyStoreOrAKeyStoreWithoutKeys() throws Exception {
        char[] password = TestAuthority.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", AUTHORITY.certificate());
        assertThatThrownBy(() -> load(store)).hasMessageContaining("has no private key");
        store.setKeyEntry("node", AUTHORITY.issue("CN=node").getKeyPair().getPrivate(), password,
                NODE.getCertificatePath());
        assertThatThrownBy(() -> load(store)).hasMessageContaining("does not match");
    }

    private void load(KeyStore store) throws Exception {
        Path file = directory.resolve("keys.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, TestAuthority.PASSWORD.toCharArray());
        }
        load("", ListenerPeers.CLIENTS, "ssl.keystore.type=PKCS12\nssl.keystore.location=" + file
                + "\nssl.keystore.password=" + TestAuthority.PASSWORD);
    }

    @Test
    void anExpiredCertificateDoesNotReplaceAValidOne() throws Exception {
        String expired = TestAuthority.pem(AUTHORITY.issue("CN=node", Instant.now().minusSeconds(60)));
        ListenerTls tls = load(TestAuthority.pem(NODE), ListenerPeers.CLIENTS);
        DynamicBrokerConfig changed = new DynamicBrokerConfig(config(TestAuthority.pem(NODE), ""),
                Map.of("listener.name.secure.ssl.keystore.location",
                        Files.writeString(directory.resolve("expired.pem"), expired).toString()),
                Map.of());
        assertThatThrownBy(() -> tls.validate(changed)).hasMessageContaining("only valid from");
        assertThatThrownBy(() -> tls.exchange(settings(config(expired, ""))))
                .hasMessageContaining("only valid from");
    }

    @Test
    void aNodeKeepsItsKeyIfOtherNodesCouldNotCheckTheNewOne() throws Exception {
        String next = TestAuthority.pem(AUTHORITY.issueWithKey("CN=node", "secp521r1"));
        ListenerTls tls = load(TestAuthority.pem(NODE), ListenerPeers.NODES);
        assertThatThrownBy(() -> tls.exchange(settings(config(next, ""))))
                .hasMessageContaining("ssl.provider=SunJSSE");

        String java = "ssl.provider=SunJSSE";
        ListenerTls changing = load(TestAuthority.pem(NODE), ListenerPeers.NODES, java);
        ListenerTls other = load(TestAuthority.pem(NODE), ListenerPeers.NODES, java);
        assertThat(changing.exchange(settings(config(next, java)))).isTrue();
        assertThat(HandshakeInMemory.between(changing.server(), other.client())).isEqualTo("CN=node");
    }

    @Test
    void eachDefaultCipherSuiteHasForwardSecrecy() throws Exception {
        for (ListenerPeers peers : ListenerPeers.values())
            assertThat(load(TestAuthority.pem(NODE), peers).server().cipherSuites())
                    .contains("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_AES_128_GCM_SHA256")
                    .noneMatch(suite -> suite.contains("_RSA_WITH_") && !suite.contains("DHE_"));
    }

    @Test
    void versionsThatJavaDisablesAreNotSpoken() throws Exception {
        ListenerTls tls = load(TestAuthority.pem(NODE), ListenerPeers.NODES,
                "ssl.enabled.protocols=TLSv1.2,TLSv1.1,TLSv1");
        assertThat(tls.server().newEngine(UnpooledByteBufAllocator.DEFAULT).getEnabledProtocols())
                .contains("TLSv1.2").doesNotContain("TLSv1.1", "TLSv1");
    }

    @Test
    void theExpiryIsThatOfTheCertificateOrOfItsAuthority() throws Exception {
        assertThat(load(TestAuthority.pem(NODE), ListenerPeers.CLIENTS).expiry()).isEqualTo(
                new CertificateExpiry("SECURE", "CN=node",
                        NODE.getCertificate().getNotAfter().toInstant().toEpochMilli()));
        X509Bundle outliving = AUTHORITY.issue("CN=node",
                AUTHORITY.certificate().getNotAfter().toInstant().plusSeconds(60));
        assertThat(load(TestAuthority.pem(outliving), ListenerPeers.CLIENTS).expiry().subject())
                .isEqualTo("CN=authority");
    }
}

package io.tidemark.common.tls;

import static io.tidemark.common.tls.TestPeer.ANONYMOUS;
import static io.tidemark.common.tls.TestPeer.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.KeyUsage;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both engines accept and refuse the same peers, with both versions of TLS and on both sides of a connection. */
class PeerVerificationTest {
    private static final String PEER = "CN=peer";
    private static final String TLS_12 = "TLSv1.2";
    private static final String TLS_13 = "TLSv1.3";
    private static final Map<Side, SslContext> USUAL = new HashMap<>();

    private static X509Bundle authority;
    private static X509Bundle node;
    private static X509Bundle valid;

    /** Intermediate authorities with an RSA key that Java refuses, and with the smallest that it accepts. */
    private static X509Bundle small;
    private static X509Bundle large;

    @TempDir
    Path directory;

    /** @param isServer whether the node accepts the connection; otherwise it connects to another node */
    record Side(boolean isJava, boolean isServer, String protocol) {
        SslContext context(ListenerTls tls) {
            return isServer ? tls.server() : tls.client();
        }

        TestPeer peer(@Nullable X509Bundle identity) throws GeneralSecurityException {
            return new TestPeer(identity, protocol);
        }
    }

    static Stream<Side> sides() {
        return Stream.of(true, false).flatMap(isJava -> Stream.of(true, false).flatMap(
                isServer -> Stream.of(TLS_12, TLS_13).map(protocol -> new Side(isJava, isServer, protocol))));
    }

    static Stream<Side> servers() {
        return sides().filter(Side::isServer);
    }

    @BeforeAll
    static void issueCertificates() throws Exception {
        authority = authority("CN=authority").buildSelfSigned();
        node = certificate().subject("CN=node").buildIssuedBy(authority);
        valid = certificate().buildIssuedBy(authority);
        small = authority("CN=small").keyPair(rsa(768)).buildIssuedBy(authority);
        large = authority("CN=large").keyPair(rsa(1_024)).buildIssuedBy(authority);
    }

    private static CertificateBuilder authority(String subject) {
        return new CertificateBuilder().subject(subject).setIsCertificateAuthority(true);
    }

    private static CertificateBuilder certificate() {
        return new CertificateBuilder().subject(PEER).addSanDnsName("localhost");
    }

    private static X509Bundle selfSigned() throws Exception {
        return certificate().setIsCertificateAuthority(true).buildSelfSigned();
    }

    private static CertificateBuilder expired(CertificateBuilder certificate) {
        return certificate.notAfter(Instant.now().minusSeconds(60));
    }

    private static KeyPair rsa(int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    /** Netty's builder signs with no weak algorithm. */
    private static X509Bundle signedWith(String algorithm, X509Bundle issuer) throws Exception {
        X509Certificate like = valid.getCertificate();
        X509CertificateHolder signed = new JcaX509v3CertificateBuilder(issuer.getCertificate(),
                like.getSerialNumber(), like.getNotBefore(), like.getNotAfter(),
                like.getSubjectX500Principal(),
                like.getPublicKey()).copyAndAddExtension(Extension.subjectAlternativeName, false, like)
                .build(new JcaContentSignerBuilder(algorithm).build(issuer.getKeyPair().getPrivate()));
        X509Certificate[] path = {new JcaX509CertificateConverter().getCertificate(signed),
            issuer.getCertificate()};
        return X509Bundle.fromCertificatePath(path, authority.getCertificate(), valid.getKeyPair());
    }

    private NodeConfig config(String more, X509Bundle... trusted) throws IOException {
        Path keys = Files.writeString(Files.createTempFile(directory, "keys", ".pem"),
                TestAuthority.pem(node));
        Path authorities = Files.write(Files.createTempFile(directory, "trusted", ".pem"),
                Stream.concat(Stream.of(authority), Stream.of(trusted)).map(X509Bundle::getCertificatePEM)
                        .toList());
        return NodeConfigs.of("listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:SSL",
                "ssl.keystore.type=PEM", "ssl.keystore.location=" + keys,
                "ssl.truststore.type=PEM", "ssl.truststore.location=" + authorities,
                more.contains("ssl.client.auth") ? "" : "ssl.client.auth=required", more);
    }

    private static TlsSettings settings(NodeConfig config) {
        return TlsSettings.of(config, "SECURE", SecurityProtocol.SSL);
    }

    private static ListenerTls load(NodeConfig config, ListenerPeers peers) throws IOException {
        return ListenerTls.load(config, newest -> TlsSettings.of(newest, "SECURE", SecurityProtocol.SSL),
                peers);
    }

    private static String engine(Side side) {
        return side.isJava() && !side.isServer() ? "ssl.provider=SunJSSE\n" : "";
    }

    /** Returns a context with the usual settings. Tests share it, since loading takes several handshakes. */
    private SslContext usual(Side side) throws IOException {
        if (!USUAL.containsKey(side))
            USUAL.put(side, side.context(load(side, "")));
        return USUAL.get(side);
    }

    private ListenerTls load(Side side, String more, X509Bundle... trusted) throws IOException {
        ListenerTls tls = load(config(engine(side) + more, trusted),
                side.isJava() && side.isServer() ? ListenerPeers.CLIENTS : ListenerPeers.NODES);
        assertThat(side.context(tls) instanceof JdkSslContext).as("Java's engine").isEqualTo(side.isJava());
        return tls;
    }

    /** Also shows that the node accepts a valid certificate, so that it refuses the others for their defects. */
    private void assertRefused(Side side, String settings, X509Bundle... identities) throws Exception {
        SslContext context = settings.isEmpty() ? usual(side) : side.context(load(side, settings));
        for (int i = 0; i < identities.length; i++)
            assertThat(side.peer(identities[i]).handshake(context)).as("certificate %d", i)
                    .isEqualTo(REFUSED);
        assertThat(side.peer(valid).handshake(context)).isEqualTo(PEER);
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aClientWithoutACertificateIsAnonymousUnlessOneIsRequired(Side side) throws Exception {
        assertThat(side.peer(null).handshake(usual(side))).isEqualTo(REFUSED);

        SslContext requested = load(side, "ssl.client.auth=requested").server();
        assertThat(side.peer(valid).handshake(requested)).isEqualTo(PEER);
        TestPeer anonymous = side.peer(null);
        assertThat(anonymous.handshake(requested)).isEqualTo(ANONYMOUS);
        assertThat(anonymous.handshake(requested)).as("resumed").isEqualTo(ANONYMOUS);
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aRequestedCertificateMustBeValid(Side side) throws Exception {
        assertRefused(side, "ssl.client.auth=requested", selfSigned(),
                expired(certificate()).buildIssuedBy(authority));
    }

    @ParameterizedTest
    @MethodSource("sides")
    void aCertificateOfAnUnknownAuthorityIsRefused(Side side) throws Exception {
        assertRefused(side, "", selfSigned(),
                certificate().buildIssuedBy(authority("CN=unknown").buildSelfSigned()),
                certificate().buildIssuedBy(authority("CN=authority").buildSelfSigned()));
    }

    @ParameterizedTest
    @MethodSource("sides")
    void aCertificateOrAnIntermediateAuthorityOutsideItsValidityIsRefused(Side side) throws Exception {
        assertRefused(side, "", expired(certificate()).buildIssuedBy(authority),
                certificate().notBefore(Instant.now().plusSeconds(3_600)).buildIssuedBy(authority),
                certificate().buildIssuedBy(expired(authority("CN=intermediate")).buildIssuedBy(authority)));
        X509Bundle chained = certificate()
                .buildIssuedBy(authority("CN=intermediate").buildIssuedBy(authority));
        assertThat(side.peer(chained).handshake(usual(side))).isEqualTo(PEER);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void aCertificateForAnotherUseIsRefused(Side side) throws Exception {
        CertificateBuilder ofOtherSide = side.isServer() ? certificate().addExtendedKeyUsageServerAuth()
                : certificate().addExtendedKeyUsageClientAuth();
        X509Bundle mayNotIssue = authority("CN=intermediate").setKeyUsage(true, KeyUsage.digitalSignature)
                .buildIssuedBy(authority);
        assertRefused(side, "", ofOtherSide.buildIssuedBy(authority),
                certificate().setKeyUsage(true, KeyUsage.dataEncipherment).buildIssuedBy(authority),
                certificate().buildIssuedBy(mayNotIssue));
    }

    @ParameterizedTest
    @MethodSource("sides")
    void smallKeysAndDisabledSignaturesAreRefused(Side side) throws Exception {
        assertRefused(side, "", certificate().keyPair(small.getKeyPair()).buildIssuedBy(authority),
                signedWith("SHA256withRSA", small),
                signedWith("MD5withRSA", large));
        assertThat(side.peer(signedWith("SHA256withRSA", large))
                .handshake(usual(side))).isEqualTo(PEER);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void onlyTheHostOfAServerIsChecked(Side side) throws Exception {
        X509Bundle elsewhere = new CertificateBuilder().subject(PEER).addSanDnsName("elsewhere")
                .buildIssuedBy(authority);
        assertThat(side.peer(elsewhere).handshake(side.context(load(side, ""))))
                .isEqualTo(side.isServer() ? PEER : REFUSED);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void aRevokedCertificateIsRefusedIfTheTrustManagerChecksThat(Side side) throws Exception {
        X509Bundle revoked = certificate().buildIssuedBy(authority);
        Provider provider = new RevocationProvider(revocationList(revoked));
        Security.addProvider(provider);
        try {
            assertRefused(side, "ssl.trustmanager.algorithm=" + provider.getName(), revoked);
        } finally {
            Security.removeProvider(provider.getName());
        }
    }

    @ParameterizedTest
    @MethodSource("sides")
    void onlyEnabledVersionsAreSpoken(Side side) throws Exception {
        String other = side.protocol().equals(TLS_12) ? TLS_13 : TLS_12;
        SslContext context = side.context(load(side, "ssl.enabled.protocols=" + side.protocol()));
        assertThat(side.peer(valid).handshake(context)).isEqualTo(PEER);
        assertThat(new TestPeer(valid, other).handshake(context)).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @MethodSource("sides")
    void aResumedSessionKeepsItsPrincipalAndEndsWithTheTrustStore(Side side) throws Exception {
        X509Bundle retired = authority("CN=retired").buildSelfSigned();
        ListenerTls tls = load(side, "", retired);
        TestPeer peer = side.peer(certificate().buildIssuedBy(retired));
        assertThat(peer.handshake(side.context(tls))).isEqualTo(PEER);
        assertThat(side.peer(node).handshake(side.context(tls))).isEqualTo("CN=node");
        assertThat(peer.handshake(side.context(tls))).isEqualTo(PEER);
        if (side.isServer())
            assertThat(peer.hasUsedKey()).as("a full handshake").isFalse();

        assertThat(tls.exchange(settings(config(engine(side))))).isTrue();
        assertThat(peer.handshake(side.context(tls))).isEqualTo(REFUSED);
    }

    @Test
    void aSessionIsNotResumedAfterItsCertificateHasExpired() throws Exception {
        List<Session> sessions = new ArrayList<>();
        for (Side side : sides().toList())
            sessions.add(shortSession(side));
        Instant last = sessions.stream().map(Session::end).max(Instant::compareTo).orElseThrow();
        // The engines read the system's clock.
        while (!Instant.now().isAfter(last.plusMillis(1)))
            LockSupport.parkUntil(last.toEpochMilli() + 2);
        assertThat(sessions).filteredOn(each -> !each.peer().handshake(each.context()).equals(REFUSED))
                .map(Session::side).isEmpty();
    }

    private record Session(Side side, TestPeer peer, SslContext context, Instant end) {}

    /** Tries again if the machine is so busy that the certificate expires before the handshake. */
    private Session shortSession(Side side) throws Exception {
        SslContext context = usual(side);
        for (int seconds = 2;; seconds *= 2) {
            Instant end = Instant.now().plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
            TestPeer peer = side.peer(certificate().notAfter(end).buildIssuedBy(authority));
            if (peer.handshake(context).equals(PEER))
                return new Session(side, peer, context, end);
            assertThat(Instant.now()).as("the time of a refusal").isAfter(end);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.provider=SunJSSE", "ssl.secure.random.implementation=DRBG",
        "ssl.cipher.suites=TLS_AES_256_GCM_SHA384"})
    void aSettingThatBoringSslWouldIgnoreSelectsJavasEngine(String setting) throws Exception {
        ListenerTls tls = load(config(setting), ListenerPeers.NODES);
        assertThat(List.of(tls.server(), tls.client())).hasOnlyElementsOfType(JdkSslContext.class);
    }

    @Test
    void boringSslChecksClientsWhereItIsChosen() throws Exception {
        SslContext server = load(config("ssl.provider=BoringSSL\nssl.enabled.protocols=TLSv1.3"),
                ListenerPeers.CLIENTS).server();
        assertThat(server).isNotInstanceOf(JdkSslContext.class);
        assertThat(new TestPeer(valid, TLS_13).handshake(server)).isEqualTo(PEER);
        assertThat(new TestPeer(selfSigned(), TLS_13).handshake(server)).isEqualTo(REFUSED);
        assertThat(new TestPeer(null, TLS_13).handshake(server)).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ssl.enabled.protocols=TLSv1.3\nssl.cipher.suites=TLS_AES_256_GCM_SHA384"})
    void choosingBoringSslStopsTheNodeIfItWouldCheckLess(String settings) {
        assertThatThrownBy(() -> load(config("ssl.provider=BoringSSL\n" + settings), ListenerPeers.CLIENTS))
                .hasMessageContaining(settings.isEmpty() ? "listener.name.secure.ssl.enabled.protocols"
                        : "ssl.cipher.suites is set")
                .hasMessageEndingWith("remove ssl.provider.");
    }

    @Test
    void onlyListedCipherSuitesAreSpoken() throws Exception {
        ListenerTls tls = load(config("ssl.cipher.suites=TLS_AES_256_GCM_SHA384"), ListenerPeers.NODES);
        for (SslContext context : List.of(tls.server(), tls.client())) {
            assertThat(new TestPeer(valid, TLS_13).handshake(context)).isEqualTo(PEER);
            assertThat(new TestPeer(valid, TLS_13).withSuite("TLS_AES_128_GCM_SHA256").handshake(context))
                    .isEqualTo(REFUSED);
            assertThat(new TestPeer(valid, TLS_12).handshake(context)).isEqualTo(REFUSED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.provider", "ssl.protocol", "ssl.enabled.protocols",
        "ssl.trustmanager.algorithm", "ssl.secure.random.implementation"})
    void anUnknownValueStopsTheNode(String key) {
        for (ListenerPeers peers : ListenerPeers.values())
            assertThatThrownBy(() -> load(config(key + "=unknown"), peers)).as("%s", peers)
                    .isInstanceOf(IOException.class);
    }

    @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes no other type.
    private static X509CRL revocationList(X509Bundle revoked) throws Exception {
        Date since = Date.from(Instant.now().minusSeconds(60));
        return new JcaX509CRLConverter().getCRL(new JcaX509v2CRLBuilder(authority.getCertificate(), since)
                .setNextUpdate(Date.from(Instant.now().plus(Duration.ofDays(1))))
                .addCRLEntry(revoked.getCertificate().getSerialNumber(), since, CRLReason.keyCompromise)
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(authority.getKeyPair().getPrivate())));
    }

    /** Provides Java's trust manager with a revocation list, as an algorithm of the provider's name. */
    private static final class RevocationProvider extends Provider {
        private static final long serialVersionUID = 1;

        RevocationProvider(X509CRL revoked) {
            super("WithRevocation", "1", "PKIX with a revocation list");
            putService(
                    new Service(this, "TrustManagerFactory", getName(), RevocationCheck.class.getName(), null,
                            null) {
                        @Override
                        public Object newInstance(@Nullable Object parameter) {
                            return new RevocationCheck(revoked);
                        }
                    });
        }
    }

    private static final class RevocationCheck extends TrustManagerFactorySpi {
        private final X509CRL revoked;
        private TrustManager[] managers = {};

        RevocationCheck(X509CRL revoked) {
            this.revoked = revoked;
        }

        @Override
        protected void engineInit(KeyStore trusted) {
            try {
                PKIXBuilderParameters checks = new PKIXBuilderParameters(trusted, null);
                checks.addCertStore(
                        CertStore.getInstance("Collection",
                                new CollectionCertStoreParameters(List.of(revoked))));
                TrustManagerFactory pkix = TrustManagerFactory.getInstance("PKIX");
                pkix.init(new CertPathTrustManagerParameters(checks));
                managers = pkix.getTrustManagers();
            } catch (GeneralSecurityException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        protected void engineInit(ManagerFactoryParameters parameters) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected TrustManager[] engineGetTrustManagers() {
            return managers;
        }
    }
}

package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemTest {
    private static final X509Bundle NODE = new TestAuthority("authority").issue("CN=node");

    private static String block(String type, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
                Base64.getMimeEncoder().encodeToString(content));
    }

    private static KeyPair keys(String algorithm) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        // The search for larger primes takes many seconds, and the encoding is the same.
        if (algorithm.startsWith("RSA"))
            generator.initialize(1024);
        return generator.generateKeyPair();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "RSASSA-PSS", "EC", "Ed25519", "Ed448", "DSA"})
    void eachKindOfKeyIsReadAsItWasWritten(String algorithm) throws Exception {
        KeyPair pair = keys(algorithm);

        PrivateKey read = Pem.privateKey(Pem.of(pair.getPrivate()), pair.getPublic(), null);

        assertThat(read).isEqualTo(pair.getPrivate());
        assertThat(read.getAlgorithm()).isEqualTo(pair.getPrivate().getAlgorithm());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", " ", ""})
    void lineBreaksAndOtherBlocksDoNotMatter(String lineBreak) throws Exception {
        String text = ("\uFEFFBag Attributes\n" + block("DH PARAMETERS", new byte[3])
                + Pem.of(NODE.getCertificate()) + Pem.of(NODE.getKeyPair().getPrivate())
                + Pem.of(NODE.getCertificate())).replace("\n", lineBreak);

        assertThat(Pem.certificates(text)).containsExactly(NODE.getCertificate());
        assertThat(Pem.privateKey(text, NODE.getKeyPair().getPublic(), null))
                .isEqualTo(NODE.getKeyPair().getPrivate());
    }

    @Test
    void aKeyMayBeInPkcs1() throws Exception {
        KeyPair pair = keys("RSA");
        byte[] traditional = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded()).parsePrivateKey()
                .toASN1Primitive().getEncoded();

        assertThat(Pem.privateKey(block("RSA PRIVATE KEY", traditional), pair.getPublic(), null))
                .isEqualTo(pair.getPrivate());
    }

    @Test
    void aKeyInSec1MayOmitItsCurveOrSpellItOut() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        BigInteger secret = ((ECPrivateKey) pair.getPrivate()).getS();
        ASN1Encodable version = new ASN1Integer(1);
        ASN1Encodable value = new DEROctetString(BigIntegers.asUnsignedByteArray(secret));
        ASN1Encodable curve = new DERTaggedObject(true, 0, ECNamedCurveTable.getByName("secp256r1"));

        for (ASN1Encodable[] parts : new ASN1Encodable[][] {{version, value}, {version, value, curve}})
            assertThat(Pem.privateKey(block("EC PRIVATE KEY", new DERSequence(parts).getEncoded()),
                    pair.getPublic(), null)).isInstanceOfSatisfying(ECPrivateKey.class,
                            read -> assertThat(read.getS()).isEqualTo(secret));
    }

    @Test
    void anEncryptedKeyNeedsItsPassword() throws Exception {
        KeyPair pair = NODE.getKeyPair();
        String scheme = "PBEWithSHA1AndDESede";
        char[] password = "secret".toCharArray();
        Cipher cipher = Cipher.getInstance(scheme);
        cipher.init(Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(scheme).generateSecret(new PBEKeySpec(password)));
        byte[] encrypted = cipher.doFinal(pair.getPrivate().getEncoded());
        String text = block("ENCRYPTED PRIVATE KEY",
                new EncryptedPrivateKeyInfo(cipher.getParameters(), encrypted).getEncoded());

        assertThat(Pem.privateKey(text, pair.getPublic(), password)).isEqualTo(pair.getPrivate());
        assertThatThrownBy(() -> Pem.privateKey(text, pair.getPublic(), null))
                .hasMessageContaining("ssl.key.password is not set");
        assertThatThrownBy(() -> Pem.privateKey(text, pair.getPublic(), "wrong".toCharArray()))
                .hasMessageContaining("does not decrypt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY"})
    void aDamagedKeyIsNamedButNotQuoted(String type) {
        for (String text : new String[] {block(type, new byte[0]), block(type, new byte[] {0x30, 0}),
            block(type, new byte[30]).replaceFirst("AAAA", "AAA")})
            assertThatThrownBy(() -> Pem.privateKey(text, NODE.getKeyPair().getPublic(), null))
                    .hasMessageContaining("malformed").hasMessageNotContaining("AAA");
    }
}

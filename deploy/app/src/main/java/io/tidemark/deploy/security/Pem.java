package io.tidemark.deploy.security;

import io.tidemark.cli.PemBlock;
import io.tidemark.common.admin.CommandException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses keys and certificates as PEM. */
final class Pem {
    static final String KEY_ALGORITHM = "EC";
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final Pattern KEY = Pattern
            .compile("-----BEGIN " + PRIVATE_KEY + "-----([\\sA-Za-z0-9+/=]+)-----END " + PRIVATE_KEY
                    + "-----");

    private Pem() {}

    static String of(X509Certificate certificate) {
        try {
            return PemBlock.of(CERTIFICATE, certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was parsed or signed has an encoding", e);
        }
    }

    static String of(PrivateKey key) {
        return PemBlock.of(PRIVATE_KEY, key.getEncoded());
    }

    /** Returns the first certificate of a text. */
    static X509Certificate certificate(String text, String file) throws CommandException {
        int start = text.indexOf("-----BEGIN " + CERTIFICATE);
        try {
            Certificate found = CertificateFactory.getInstance("X.509").generateCertificate(
                    new ByteArrayInputStream(
                            text.substring(Math.max(start, 0)).getBytes(StandardCharsets.UTF_8)));
            if (found instanceof X509Certificate certificate)
                return certificate;
            throw new CommandException("There is no certificate in " + file);
        } catch (CertificateException e) {
            throw new CommandException("Failed to read the certificate in " + file, e);
        }
    }

    /** Returns the private key of a text. Messages omit the text. */
    static PrivateKey privateKey(String text, String file) throws CommandException {
        Matcher block = KEY.matcher(text);
        if (!block.find())
            throw new CommandException("There is no private key in " + file);
        try {
            return KeyFactory.getInstance(KEY_ALGORITHM)
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(1))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandException("Failed to read the private key in " + file, e);
        }
    }
}

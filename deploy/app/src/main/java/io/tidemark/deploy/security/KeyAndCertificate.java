package io.tidemark.deploy.security;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.tls.Pem;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/** A private key with its certificate. Both are in one file, so that a replacement is always complete. */
record KeyAndCertificate(PrivateKey key, X509Certificate certificate) {
    static final String KEY_ALGORITHM = "EC";
    private static final int MAX_FILE_BYTES = 1 << 20;

    static KeyAndCertificate read(Path file) throws CommandException {
        return parse(TextFile.read(file, MAX_FILE_BYTES), file.toString());
    }

    static KeyAndCertificate parse(String pem, String file) throws CommandException {
        try {
            X509Certificate certificate = Pem.certificates(pem).getFirst();
            PrivateKey key = Pem.privateKey(pem, certificate.getPublicKey(), null);
            if (!key.getAlgorithm().equals(KEY_ALGORITHM))
                throw new CommandException("The private key in " + file + " is not an EC key");
            return new KeyAndCertificate(key, certificate);
        } catch (GeneralSecurityException e) {
            throw new CommandException("Failed to read " + file + ": " + e.getMessage(), e);
        }
    }

    String toPem() {
        return Pem.of(key) + Pem.of(certificate);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "certificate of " + certificate.getSubjectX500Principal();
    }
}

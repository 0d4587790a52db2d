package io.tidemark.deploy.security;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/** A private key with its certificate. Both are in one file, so that a replacement is always complete. */
record KeyAndCertificate(PrivateKey key, X509Certificate certificate) {
    private static final int MAX_FILE_BYTES = 1 << 20;

    static KeyAndCertificate read(Path file) throws CommandException {
        return parse(TextFile.read(file, MAX_FILE_BYTES), file.toString());
    }

    static KeyAndCertificate parse(String pem, String file) throws CommandException {
        return new KeyAndCertificate(Pem.privateKey(pem, file), Pem.certificate(pem, file));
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

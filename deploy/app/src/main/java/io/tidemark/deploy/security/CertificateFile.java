package io.tidemark.deploy.security;

import io.tidemark.cli.PrivateFiles;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * A file with a key and its certificate.
 *
 * @param hosts the host names and addresses in the certificate
 */
record CertificateFile(Path path, KeyAndCertificate identity, List<String> hosts) {
    static CertificateFile read(Path path) throws CommandException {
        KeyAndCertificate identity = KeyAndCertificate.read(path);
        try {
            Collection<List<?>> names = identity.certificate().getSubjectAlternativeNames();
            return new CertificateFile(path, identity, names == null ? List.of()
                    : names.stream().map(each -> String.valueOf(each.get(1))).toList());
        } catch (CertificateParsingException e) {
            throw new CommandException("Failed to read the host names in " + path, e);
        }
    }

    Instant end() {
        return identity.certificate().getNotAfter().toInstant();
    }

    /** Replaces key and certificate by new ones for the same owner and hosts. */
    CertificateFile renew(CertificateAuthority authority, Duration validity) throws IOException {
        KeyAndCertificate renewed = authority.issue(identity.certificate().getSubjectX500Principal(),
                ClusterFiles.names(hosts), validity);
        PrivateFiles.write(path, renewed.toPem());
        return new CertificateFile(path, renewed, hosts);
    }
}

package io.tidemark.cli.users;

import java.security.NoSuchAlgorithmException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Generates passwords of 130 random bits, from letters and digits. */
public final class RandomPassword {
    private RandomPassword() {}

    public static String next() {
        try {
            return new ScramFormatter(ScramMechanism.SCRAM_SHA_512).secureRandomString();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has the hash functions of SCRAM", e);
        }
    }
}

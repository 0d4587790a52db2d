package io.tidemark.common.metadata.image;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Compares images across processes by a SHA-256 of the records that {@link ImageWriter} produces. Takes time
 * proportional to the cluster's size: about as long as writing a snapshot.
 */
public final class ImageFingerprint {
    private ImageFingerprint() {}

    /** The hash in 64 hexadecimal digits. */
    public static String of(ClusterImage image) {
        MessageDigest digest = sha256();
        new ImageWriter(image).forEachRemaining(record -> digest.update(record.toByteArray()));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}

package io.tidemark.cli;

import java.util.Base64;

/** Formats a key or a certificate as PEM. */
public final class PemBlock {
    private static final int LINE_CHARS = 64;

    private PemBlock() {}

    public static String of(String type, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
                Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(content));
    }
}

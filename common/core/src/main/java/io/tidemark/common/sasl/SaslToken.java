package io.tidemark.common.sasl;

/** One message of a mechanism. It can contain a password, so its text is its size alone. */
public final class SaslToken {
    static final SaslToken EMPTY = new SaslToken(new byte[0]);

    private final byte[] bytes;

    SaslToken(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The bytes themselves, which must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}

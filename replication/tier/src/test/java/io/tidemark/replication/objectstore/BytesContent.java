package io.tidemark.replication.objectstore;

import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;

/** The content of an object in memory. */
public final class BytesContent implements ObjectStore.Content {
    private final byte[] bytes;

    public BytesContent(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Random bytes, the same for the same seed. */
    public static BytesContent random(long seed, int size) {
        byte[] bytes = new byte[size];
        new SeededRandomness(seed).nextBytes(bytes);
        return new BytesContent(bytes);
    }

    public byte[] bytes() {
        return bytes;
    }

    @Override
    public long size() {
        return bytes.length;
    }

    @Override
    public void read(ByteBuffer target, long position) {
        int length = Math.clamp(bytes.length - position, 0, target.remaining());
        if (length > 0)
            target.put(bytes, (int) position, length);
    }
}

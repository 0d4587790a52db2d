package io.tidemark.common.status;

import com.google.protobuf.ByteString;
import io.tidemark.common.digest.Digests;
import java.nio.ByteBuffer;
import java.util.Collection;

/**
 * A set of keys that fits into one request, however many they are. Each of its keys passes, and so do some others: about
 * one in a thousand with up to 10,000 keys, and one in twelve with 50,000. Clients and brokers of different releases
 * exchange the bits, so the hash function must not change. Immutable.
 */
public final class KeyBloomFilter {
    /** The other half of a request is for the ranges of a scan. */
    static final int MAX_BYTES = NodeStatusApi.MAX_STATUS_REQUEST_BYTES / 2;

    private static final int BYTES_PER_KEY = 64;
    private static final int BITS_SET_PER_KEY = 3;

    /** 2^64 divided by the golden ratio: multiplying by it spreads a checksum over the upper bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final byte[] bits;

    private KeyBloomFilter(byte[] bits) {
        this.bits = bits;
    }

    public static KeyBloomFilter of(Collection<ByteBuffer> keys) {
        KeyBloomFilter filter = new KeyBloomFilter(
                new byte[Math.clamp((long) keys.size() * BYTES_PER_KEY, 1, MAX_BYTES)]);
        keys.forEach(filter::add);
        return filter;
    }

    /** Restores a filter from what {@link #toBytes} has returned. */
    public static KeyBloomFilter parse(ByteString bytes) {
        if (bytes.isEmpty())
            throw new IllegalArgumentException("a Bloom filter has at least one byte");
        return new KeyBloomFilter(bytes.toByteArray());
    }

    public ByteString toBytes() {
        return ByteString.copyFrom(bits);
    }

    public boolean mayContain(ByteBuffer key) {
        long hash = Digests.crc32c(key);
        for (int i = 0; i < BITS_SET_PER_KEY; i++) {
            hash = next(hash);
            int bit = bit(hash);
            if ((bits[bit / Byte.SIZE] & (1 << (bit % Byte.SIZE))) == 0)
                return false;
        }
        return true;
    }

    private void add(ByteBuffer key) {
        long hash = Digests.crc32c(key);
        for (int i = 0; i < BITS_SET_PER_KEY; i++) {
            hash = next(hash);
            int bit = bit(hash);
            bits[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
        }
    }

    private static long next(long hash) {
        return (hash + 1) * SPREAD;
    }

    private int bit(long hash) {
        return (int) ((hash >>> Integer.SIZE) % ((long) bits.length * Byte.SIZE));
    }
}

package io.tidemark.broker.scheduler;

import io.tidemark.common.digest.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Stands for the key of a schedule: the first 96 bits of its SHA-256. Among a billion keys of one partition, two are equal
 * with a chance of one in 10^11.
 */
record ScheduleId(long high, int low) {
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(Digests::sha256);

    static ScheduleId of(ByteBuffer key) {
        MessageDigest digest = SHA_256.get();
        digest.update(key.duplicate());
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new ScheduleId(hash.getLong(), hash.getInt());
    }
}

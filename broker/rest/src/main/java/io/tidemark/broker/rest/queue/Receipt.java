package io.tidemark.broker.rest.queue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;

/**
 * Names one delivery of a record. Each fetch has a new random lock id, so unlike a delivery count it never comes again, not
 * even after a change of leader or a reset of the group. As text it is in base64 for URLs:
 *
 * <pre>
 *   version: 1 | topic id: 16 | partition: 4 | offset: 8 | lock id: 8 | CRC-32C of these and the group: 4
 * </pre>
 *
 * The checksum only detects mistakes; the leader decides whether a receipt is valid.
 */
record Receipt(Uuid topicId, int partition, long offset, long lockId) {
    private static final byte VERSION = 1;
    private static final int CONTENT_BYTES = 37;
    private static final int BYTES = CONTENT_BYTES + Integer.BYTES;

    String encode(String group) {
        byte[] bytes = new byte[BYTES];
        ByteBuffer.wrap(bytes).put(VERSION).putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits()).putInt(partition).putLong(offset).putLong(lockId)
                .putInt(checksum(bytes, group));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns nothing if the text is malformed, or a receipt of another group. */
    static Optional<Receipt> decode(String text, String group) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            if (in.remaining() != BYTES || in.get() != VERSION)
                return Optional.empty();
            return Optional
                    .of(new Receipt(new Uuid(in.getLong(), in.getLong()), in.getInt(), in.getLong(),
                            in.getLong()))
                    .filter(each -> each.partition >= 0 && each.offset >= 0
                            && !each.topicId.equals(Uuid.ZERO_UUID)
                            && each.encode(group).equals(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static int checksum(byte[] bytes, String group) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CONTENT_BYTES);
        crc.update(group.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}

package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.DamagedObjectException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What a block contains, and how it is framed. An object is a sequence of blocks. Numbers are big-endian.
 *
 * <pre>
 *  0        4         6      8        12        16
 *  +--------+---------+------+--------+---------+---------
 *  | "TMBK" | version | kind | length | CRC-32C | payload
 *  +--------+---------+------+--------+---------+---------
 * </pre>
 *
 * <p>Length and checksum are the payload's. That is record batches as in a segment, or else messages of
 * {@code stored_backup.proto}, each after its size as a varint.
 */
public enum BlockKind {
    POINT(1), BATCHES(2), EXTENTS(3), TOPICS(4), LOGS(5), OFFSETS(6), SETTINGS(7), SECRETS(8);

    static final int HEADER_BYTES = 16;

    private static final int MAGIC = 0x544d424b;
    private static final short VERSION = 1;
    private static final int CHECKSUM_AT = 12;

    private final short code;

    BlockKind(int code) {
        this.code = (short) code;
    }

    ByteBuffer header(List<ByteBuffer> payload) {
        CRC32C checksum = new CRC32C();
        payload.forEach(each -> checksum.update(each.duplicate()));
        return ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC).putShort(VERSION).putShort(code)
                .putInt(JoinedContent.sizeOf(payload)).putInt((int) checksum.getValue()).flip();
    }

    static int checksumOf(ByteBuffer header) {
        return header.getInt(CHECKSUM_AT);
    }

    /** Checks each byte of a block that begins at index 0, and returns its payload. */
    ByteBuffer payloadOf(ByteBuffer block, String object) throws DamagedObjectException {
        if (block.remaining() < HEADER_BYTES || block.getInt(0) != MAGIC)
            throw damaged(object, "it has no block at the expected position");
        short version = block.getShort(Integer.BYTES);
        if (version != VERSION)
            throw new DamagedObjectException("The object " + object + " has format version " + version
                    + ": it is damaged, or needs a later release.");
        ByteBuffer payload = block.slice(HEADER_BYTES, block.remaining() - HEADER_BYTES);
        if (!header(List.of(payload)).equals(block.slice(0, HEADER_BYTES)))
            throw damaged(object, "its checksum does not match");
        return payload;
    }

    static DamagedObjectException damaged(String object, String reason) {
        return new DamagedObjectException("The object " + object + " is damaged: " + reason + ".");
    }
}

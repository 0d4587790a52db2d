package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ObjectStore.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads a part of a content as a stream. */
final class ContentStream extends InputStream {
    private final Content content;
    private final long end;
    private long position;

    ContentStream(Content content, long position, long length) {
        this.content = content;
        this.position = position;
        this.end = position + length;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (length > 0 && position == end)
            return -1;
        ByteBuffer buffer = ByteBuffer.wrap(target, offset, (int) Math.min(length, end - position));
        int count = buffer.remaining();
        try {
            content.read(buffer, position);
            if (buffer.hasRemaining())
                throw new IOException("the content ends before its size, " + content.size() + " bytes");
        } catch (IOException e) {
            throw new UnreadableContentException(e);
        }
        position += count;
        return count;
    }
}

package io.tidemark.controller.storage;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Appends to a file as a stream and computes the checksum of what is written. Has no buffer, so the caller should
 * write large chunks. Confined to one thread; does not close the file.
 */
final class DiskFileOutput extends OutputStream {
    private final DiskFile file;
    private final CRC32C checksum;

    /** @param checksum updated by each byte */
    DiskFileOutput(DiskFile file, CRC32C checksum) {
        this.file = file;
        this.checksum = checksum;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        checksum.update(bytes, offset, length);
        file.append(ByteBuffer.wrap(bytes, offset, length));
    }
}

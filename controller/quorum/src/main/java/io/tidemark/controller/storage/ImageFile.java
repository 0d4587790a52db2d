package io.tidemark.controller.storage;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Reads and writes the image's file in a raft snapshot.
 *
 * <pre>
 *   0       magic     8 bytes, the text TMIMAGE and a line feed
 *   8       version   int32 = 1
 *   12      records   as {@link ImageWriter} makes them, each preceded by its length ({@link RecordCodec})
 *   n - 12  length    int64 = n, of the whole file in bytes
 *   n - 4   checksum  uint32, CRC-32C of all before it
 * </pre>
 *
 * Integers are big-endian. Equal images have equal files. Reading and writing block, for about a second with a million
 * partitions, and are stateless: they may be called on any thread except a shard's.
 */
public final class ImageFile {
    /** The file's name in a snapshot's directory. */
    public static final String NAME = "image";

    /** The only version of the format. */
    static final int VERSION = 1;

    static final int HEADER_BYTES = 12;
    static final int TRAILER_BYTES = 12;

    /** The size of the buffers for reading and writing. */
    static final int BUFFER_BYTES = 256 << 10;

    private static final byte[] MAGIC = "TMIMAGE\n".getBytes(StandardCharsets.US_ASCII);

    private ImageFile() {}

    /**
     * Writes an image to a file, replaces its content, and forces the bytes to disk. The caller must sync the
     * directory to make the file's name durable; {@link #read} rejects a file that was not written completely.
     *
     * @return the file's length in bytes
     * @throws IllegalArgumentException when a record is larger than {@link RecordCodec#MAX_RECORD_BYTES}
     */
    public static long write(Disk disk, Path path, ClusterImage image) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            file.truncate(0);
            CRC32C checksum = new CRC32C();
            CodedOutputStream out = CodedOutputStream.newInstance(new DiskFileOutput(file, checksum),
                    BUFFER_BYTES);
            out.writeRawBytes(MAGIC);
            out.writeRawBytes(ByteBuffer.allocate(Integer.BYTES).putInt(0, VERSION));
            ImageWriter records = new ImageWriter(image);
            while (records.hasNext()) RecordCodec.writeDelimited(records.next(), out);
            out.flush();
            long length = file.size() + TRAILER_BYTES;
            ByteBuffer trailer = ByteBuffer.allocate(TRAILER_BYTES).putLong(length);
            checksum.update(trailer.slice(0, Long.BYTES));
            file.append(trailer.putInt((int) checksum.getValue()).flip());
            file.force();
            return length;
        }
    }

    /**
     * Reads the image from a file.
     *
     * @throws MalformedImageFile when the file is damaged, truncated or not an image; another copy may be intact
     * @throws IOException when the disk fails or the file does not exist
     */
    public static ClusterImage read(Disk disk, Path path) throws IOException, MalformedImageFile {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = file.size();
            ByteBuffer header = bytes(file, 0, HEADER_BYTES);
            checkHeader(path, header);
            ByteBuffer trailer = bytes(file, Math.max(0, size - TRAILER_BYTES), TRAILER_BYTES);
            if (size < HEADER_BYTES + TRAILER_BYTES || trailer.getLong(0) != size)
                throw truncated(path, size);
            CRC32C checksum = new CRC32C();
            checksum.update(header);
            DiskFileInput in = new DiskFileInput(file, HEADER_BYTES, size - TRAILER_BYTES, checksum);
            return image(path, in, trailer);
        }
    }

    /** Reads only the end offset of the image in a file, without verifying the checksum. */
    public static long endOffset(Disk disk, Path path) throws IOException, MalformedImageFile {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            checkHeader(path, bytes(file, 0, HEADER_BYTES));
            DiskFileInput in = new DiskFileInput(file, HEADER_BYTES, file.size(), new CRC32C());
            return RecordCodec.readDelimited(CodedInputStream.newInstance(in)).getSnapshotHeader()
                    .getEndOffset();
        } catch (MalformedRecord e) {
            throw new MalformedImageFile(path + " is damaged: " + e.getMessage(), e);
        }
    }

    private static ByteBuffer bytes(DiskFile file, long position, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        file.read(bytes, position);
        return bytes.flip();
    }

    private static void checkHeader(Path path, ByteBuffer header) throws MalformedImageFile {
        int common = Math.min(header.remaining(), MAGIC.length);
        if (!header.slice(0, common).equals(ByteBuffer.wrap(MAGIC, 0, common)))
            throw new MalformedImageFile(path + " is not a metadata image: it does not begin with TMIMAGE",
                    null);
        if (header.remaining() < HEADER_BYTES)
            throw truncated(path, header.remaining());
        int version = header.getInt(MAGIC.length);
        if (version != VERSION)
            throw new MalformedImageFile(
                    "%s has image format version %d, but only version %d is supported".formatted(
                            path,
                            version, VERSION),
                    null);
    }

    private static MalformedImageFile truncated(Path path, long size) {
        return new MalformedImageFile(path
                + " is truncated or incomplete: the end of its " + size + " bytes is not that of an image",
                null);
    }

    /**
     * Reads the image and verifies the checksum. A wrong checksum is reported instead of an error in the records,
     * because it is the cause.
     */
    private static ClusterImage image(Path path, DiskFileInput in, ByteBuffer trailer)
            throws IOException, MalformedImageFile {
        ClusterImage image = null;
        Exception parseError = null;
        try {
            image = parse(in);
        } catch (MalformedRecord | MalformedSnapshot e) {
            parseError = e;
        }
        CRC32C checksum = in.drain();
        checksum.update(trailer.slice(0, Long.BYTES));
        if (trailer.getInt(Long.BYTES) != (int) checksum.getValue())
            throw new MalformedImageFile(path + " is damaged: its checksum is wrong", parseError);
        if (image == null)
            throw new MalformedImageFile(path + " has a valid checksum, but contains no valid image"
                    + (parseError == null ? "" : ": " + parseError.getMessage()),
                    parseError);
        return image;
    }

    private static ClusterImage parse(DiskFileInput in)
            throws IOException, MalformedRecord, MalformedSnapshot {
        ImageReader reader = new ImageReader();
        CodedInputStream coded = CodedInputStream.newInstance(in, BUFFER_BYTES);
        while (!coded.isAtEnd()) reader.accept(RecordCodec.readDelimited(coded));
        return reader.finish();
    }

    /**
     * Appends to a file as a stream and computes the checksum of what is written. Has no buffer, so the caller should
     * write large chunks. Confined to one thread; does not close the file.
     */
    private static final class DiskFileOutput extends OutputStream {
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
}

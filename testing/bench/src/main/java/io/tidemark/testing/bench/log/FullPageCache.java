package io.tidemark.testing.bench.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Fills the page cache until the system has hardly any free memory, as on a machine that has served logs for a day: a
 * written page then replaces an older one. On a virtual machine a free page may have been returned to the host, and
 * getting it back costs several times the copying, which would be charged to both systems. {@code
 * -Dfill.cache=false} turns it off, for a short trial or a shared machine.
 */
public final class FullPageCache implements AutoCloseable {
    private static final boolean IS_ENABLED = Boolean.parseBoolean(System.getProperty("fill.cache", "true"));
    private static final int STEP_BYTES = 1 << 20;

    /** The system starts to reclaim memory below this. */
    private static final long ENOUGH_FREE_KB = 1 << 20;

    /** Larger than any memory; the sparse file takes no blocks on the disk. */
    private static final long FILE_BYTES = 1L << 40;

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer step = ByteBuffer.allocateDirect(STEP_BYTES);
    private long position;

    public FullPageCache(Path directory) throws IOException {
        file = directory.resolve("page-cache");
        channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.SPARSE);
        channel.write(ByteBuffer.allocate(1), FILE_BYTES - 1);
    }

    /** Fills the memory that is free now. */
    public void fill() throws IOException {
        if (!IS_ENABLED)
            return;
        for (long left = freeKb() - ENOUGH_FREE_KB; left > 0; left -= STEP_BYTES / 1024) {
            step.clear();
            position = (position + channel.read(step, position)) % (FILE_BYTES - STEP_BYTES);
        }
    }

    private static long freeKb() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/meminfo"))) {
            if (line.startsWith("MemFree:"))
                return Long.parseLong(line.replaceAll("[^0-9]", ""));
        }
        throw new IOException("the system does not say how much memory is free");
    }

    /** Releases the memory. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.delete(file);
    }
}

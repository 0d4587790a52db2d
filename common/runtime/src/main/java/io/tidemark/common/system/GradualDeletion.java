package io.tidemark.common.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes large files so that the syncs of other files hardly notice. Freeing a gigabyte at once holds them up for
 * hundreds of milliseconds, above all on a volume that discards the blocks. So the name goes at once, while a descriptor
 * keeps the blocks, and the file is then cut in small steps. If the process ends meanwhile, the system frees the rest.
 *
 * <p>A file is cut only if it has no other name and nobody else has it open. Safe on any thread.
 */
final class GradualDeletion {
    static final long MIN_STEP_BYTES = 4 << 20;
    static final long MIN_FILE_BYTES = 4 * MIN_STEP_BYTES;
    /** Each file takes a descriptor. Further ones are freed at once. */
    static final int MAX_FILES = 64;

    private static final long STEP_MS = 10;
    /** Steps grow with the backlog, which therefore is what was deleted in about ten seconds at most. */
    private static final int BACKLOG_STEPS = 1_000;
    /** With less than this part of a file system free, the space is needed at once. */
    private static final int MIN_FREE_ONE_IN = 10;

    private static final Logger LOG = LoggerFactory.getLogger(GradualDeletion.class);

    private static final class UnlinkedFile {
        private final FileChannel channel;
        private long bytes;

        UnlinkedFile(FileChannel channel, long bytes) {
            this.channel = channel;
            this.bytes = bytes;
        }
    }

    interface SpaceCheck {
        boolean isShortAt(Path file) throws IOException;
    }

    private final Executor afterPause;
    private final SpaceCheck space;
    private final Queue<UnlinkedFile> files = new ArrayBlockingQueue<>(MAX_FILES);
    private final AtomicLong backlogBytes = new AtomicLong();
    private final AtomicBoolean isStepping = new AtomicBoolean();

    /** @param afterPause runs each step, some time after the one before */
    GradualDeletion(Executor afterPause, SpaceCheck space) {
        this.space = space;
        this.afterPause = afterPause;
    }

    /** Returns an instance with a thread of its own, which exists only while there is work. */
    @SuppressWarnings("FutureReturnValueIgnored") // A step handles its errors.
    static GradualDeletion withThread() {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1,
                Thread.ofPlatform().daemon().name("file-deletion").factory());
        thread.setKeepAliveTime(1, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        return new GradualDeletion(step -> thread.schedule(step, STEP_MS, TimeUnit.MILLISECONDS),
                GradualDeletion::isShortOfSpace);
    }

    private static boolean isShortOfSpace(Path file) throws IOException {
        FileStore store = Files.getFileStore(file);
        return store.getUsableSpace() < store.getTotalSpace() / MIN_FREE_ONE_IN;
    }

    /** The bytes of deleted files that are not free yet. */
    long backlogBytes() {
        return backlogBytes.get();
    }

    /** As {@link Disk#delete}. */
    void delete(Path path) throws IOException {
        FileChannel channel = PageCache.IS_LINUX ? openIfLarge(path) : null;
        boolean isQueued = false;
        try {
            Files.deleteIfExists(path);
            isQueued = channel != null && FileUsers.isLastUser(channel) && tryQueue(channel);
        } finally {
            if (channel != null && !isQueued)
                channel.close();
        }
    }

    private @Nullable FileChannel openIfLarge(Path path) {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class,
                    LinkOption.NOFOLLOW_LINKS);
            return !file.isRegularFile() || file.size() < MIN_FILE_BYTES || space.isShortAt(path) ? null
                    : FileChannel.open(path, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException missingOrReadOnly) {
            return null;
        }
    }

    private boolean tryQueue(FileChannel channel) throws IOException {
        long bytes = channel.size();
        if (!files.offer(new UnlinkedFile(channel, bytes)))
            return false;
        backlogBytes.addAndGet(bytes);
        continueSoon();
        return true;
    }

    private void continueSoon() {
        if (!files.isEmpty() && isStepping.compareAndSet(false, true))
            afterPause.execute(this::step);
    }

    private void step() {
        UnlinkedFile file = files.peek();
        if (file != null) {
            long rest = cut(file.channel,
                    Math.max(0, file.bytes - Math.max(MIN_STEP_BYTES, backlogBytes.get() / BACKLOG_STEPS)));
            backlogBytes.addAndGet(rest - file.bytes);
            file.bytes = rest;
            if (rest == 0)
                files.remove();
        }
        isStepping.set(false);
        continueSoon();
    }

    /** Returns the size that is left, and closes the file if that is 0. */
    private static long cut(FileChannel channel, long size) {
        try {
            if (size > 0)
                return channel.truncate(size).size();
        } catch (IOException e) {
            LOG.debug("Failed to cut a deleted file, which is freed at once", e);
        }
        try {
            channel.close();
        } catch (IOException e) {
            LOG.warn("Failed to close a deleted file: {}", e.toString());
        }
        return 0;
    }
}

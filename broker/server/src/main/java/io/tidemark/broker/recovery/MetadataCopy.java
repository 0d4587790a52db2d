package io.tidemark.broker.recovery;

import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.IoReason;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.replication.checkpoint.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a recent image in the broker's log directories, from which a lost quorum can be recovered. A change is written
 * after a delay that grows with the image, together with all later ones; without a change no timer runs. Owned by the
 * shard that applies the metadata.
 */
public final class MetadataCopy implements BrokerService {
    static final long MIN_DELAY_MS = 1_000;

    /** The average rate at which copies are written to one directory, at most. */
    static final long BYTES_PER_SECOND = 256 << 10;

    /** Two, since the first directory often has the metadata log, and is lost with it. */
    static final int MAX_DIRECTORIES = 2;

    static final long RETRY_MS = 30_000;

    /** What a copy leaves free, so that it never takes the last room of the logs. */
    private static final long SPARE_BYTES = 4 << 20;

    private static final long PARTITION_BYTES = 64;
    private static final long CLOSE_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopy.class);

    private final int brokerId;
    private final Disk disk;
    private final Supplier<List<Path>> directories;
    private final Shard shard;
    private final Executor io;
    private final CountDownLatch closed = new CountDownLatch(1);
    private long brokerEpoch = -1;
    private @Nullable ClusterImage unwritten;
    private Shard.@Nullable Timer timer;
    private long delayMs = MIN_DELAY_MS;
    private boolean isWriting;
    private boolean isClosing;

    /** @param directories returns the log directories that are online, on any thread */
    public MetadataCopy(int brokerId, Disk disk, Supplier<List<Path>> directories, Shard shard, Executor io) {
        this.brokerId = brokerId;
        this.disk = disk;
        this.directories = directories;
        this.shard = shard;
        this.io = io;
    }

    @Override
    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
    }

    /** Skips the images from before this process has registered: they may be older than the stored one. */
    @Override
    public void onDelta(ClusterDelta delta) {
        BrokerImage self = delta.after().brokers().broker(brokerId);
        if (isClosing || self == null || self.epoch() != brokerEpoch)
            return;
        unwritten = delta.after();
        proceed();
    }

    private void proceed() {
        if (isWriting)
            return;
        if (isClosing && unwritten == null)
            closed.countDown();
        else if (isClosing)
            beginWrite();
        else if (unwritten != null && timer == null)
            timer = shard.schedule(delayMs, this::beginWrite);
    }

    private void beginWrite() {
        ClusterImage image = Objects.requireNonNull(unwritten);
        unwritten = null;
        timer = null;
        isWriting = true;
        try {
            io.execute(() -> {
                long bytes = write(image);
                shard.dispatch(() -> onWritten(image, bytes), closed::countDown);
            });
        } catch (RejectedExecutionException busy) {
            onWritten(image, 0);
        }
    }

    private void onWritten(ClusterImage image, long bytes) {
        isWriting = false;
        delayMs = bytes == 0 ? RETRY_MS : Math.max(MIN_DELAY_MS, 1_000 * bytes / BYTES_PER_SECOND);
        if (bytes == 0 && unwritten == null && !isClosing)
            unwritten = image;
        proceed();
    }

    /** Writes the last change at once, but does not wait long for a disk that hangs. */
    @Override
    public void close() throws InterruptedException {
        shard.dispatch(() -> {
            isClosing = true;
            if (timer != null)
                timer.cancel();
            proceed();
        }, closed::countDown);
        if (!closed.await(CLOSE_MS, TimeUnit.MILLISECONDS))
            LOG.info("Stopping before the last copy of the metadata is written");
    }

    // ---- on an I/O thread

    /** Returns the size of a copy; 0 if none was written. */
    private long write(ClusterImage image) {
        return directories.get().stream().mapToLong(each -> write(image, each)).filter(bytes -> bytes > 0)
                .limit(MAX_DIRECTORIES).max().orElse(0);
    }

    private long write(ClusterImage image, Path directory) {
        Path file = directory.resolve(RecoveryFiles.METADATA_COPY);
        Path temporary = directory.resolve(RecoveryFiles.METADATA_COPY + AtomicFile.TEMPORARY_SUFFIX);
        try {
            if (disk.usableBytes(directory) < SPARE_BYTES + PARTITION_BYTES * image.topics().partitionCount())
                throw new IOException("the disk is almost full");
            if (QuorumRecovery.id(image) > RecoveryFiles.recoveryId(disk, List.of(directory)))
                RecoveryFiles.writeRecoveryId(disk, directory, QuorumRecovery.id(image));
            SecretFiles.protect(disk, temporary);
            long bytes = ImageFile.write(disk, temporary, image);
            if (disk.exists(file) && !isContinuedBy(file, image))
                LOG.info(
                        "Kept the previous copy of the metadata as {}, since the controllers' log does not continue it",
                        RecoveryFiles.setAside(disk, file));
            disk.rename(temporary, file);
            disk.syncDirectory(directory);
            return bytes;
        } catch (IOException e) {
            LOG.warn("Failed to write the copy of the metadata to {}: {}", directory, IoReason.of(e));
            return 0;
        }
    }

    /** A copy from a former quorum, or with a later offset, may have changes that exist nowhere else. */
    private boolean isContinuedBy(Path file, ClusterImage image) throws IOException {
        try {
            long endOffset = ImageFile.endOffset(disk, file);
            return QuorumRecovery.id(image) <= endOffset && endOffset <= image.endOffset();
        } catch (MalformedImageFile e) {
            return false;
        }
    }
}

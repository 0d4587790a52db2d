package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.controller.storage.SecretFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a snapshot is taken, and writes and loads it: a single file with the image. A snapshot is due after a
 * number of bytes of entries, which would have to be replayed at a start: twice the size of the last snapshot, but no
 * more than configured. A pool writes it from an immutable image while further entries are applied. One snapshot is
 * written at a time; a failed one is retried after the same number of bytes. Called by the state machine's thread.
 */
final class SnapshotGenerator {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotGenerator.class);

    /** The minimum number of bytes between snapshots: fewer are replayed in no time. */
    static final int MIN_BYTES = 1 << 20;

    private static final int SIZE_FACTOR = 2;

    private final Disk disk;
    private final Executor pool;
    private final long bytesBetweenSnapshots;
    private final Node node;
    private final AtomicBoolean inProgress = new AtomicBoolean();
    private long bytesSinceLast;
    private boolean hasVoterLeft;
    private volatile boolean isDue;
    private volatile long lastBytes;

    SnapshotGenerator(Disk disk, Executor pool, Node node, long bytesBetweenSnapshots) {
        this.disk = disk;
        this.pool = pool;
        this.node = node;
        this.bytesBetweenSnapshots = bytesBetweenSnapshots;
    }

    /**
     * Called when an entry has changed the number of voters. A controller recognizes the others by its snapshot until
     * there is a leader, so the replacement of a voter must get there soon.
     */
    void onVotersChanged(boolean isRemoval) {
        hasVoterLeft |= isRemoval;
        isDue = hasVoterLeft;
    }

    /**
     * Called when entries were applied. The pool requests the snapshot from JRaft, which creates directories first.
     */
    void onApplied(int bytes) {
        bytesSinceLast += bytes;
        if ((isDue || bytesSinceLast >= bytesToNext()) && inProgress.compareAndSet(false, true)) {
            bytesSinceLast = 0;
            request();
        }
    }

    private void request() {
        isDue = false;
        try {
            pool.execute(() -> node.snapshot(this::onDone));
        } catch (RejectedExecutionException e) {
            onDone(new Status(RaftError.EBUSY, "%s", e.getMessage()));
        }
    }

    private long bytesToNext() {
        return Math.min(bytesBetweenSnapshots, Math.max(MIN_BYTES, SIZE_FACTOR * lastBytes));
    }

    private void onDone(Status status) {
        inProgress.set(false);
        if (!status.isOk())
            LOG.warn(
                    "Failed to take a snapshot of the metadata; retrying after {} more bytes: {}",
                    bytesToNext(), status);
        if (isDue && inProgress.compareAndSet(false, true))
            request();
    }

    /** Writes a snapshot's file, on the pool. */
    void save(ClusterImage image, SnapshotWriter writer, Closure done) {
        try {
            pool.execute(() -> done.run(write(image, writer)));
        } catch (RejectedExecutionException e) {
            done.run(new Status(RaftError.EBUSY, "%s", e.getMessage()));
        }
    }

    /**
     * Writes a snapshot's file. Errors are reported as EINTERNAL, because JRaft's code for a failed disk would stop
     * the node when a disk is full.
     */
    private Status write(ClusterImage image, SnapshotWriter writer) {
        try {
            Path file = Path.of(writer.getPath(), ImageFile.NAME);
            ImageFile.write(disk, file, image);
            lastBytes = disk.size(file);
            return writer.addFile(ImageFile.NAME) ? Status.OK()
                    : new Status(RaftError.EINTERNAL, "the file could not be added to the snapshot");
        } catch (IOException | IllegalArgumentException e) {
            return new Status(RaftError.EINTERNAL, "%s", e.toString());
        }
    }

    /** Reads a snapshot's file. */
    ClusterImage load(String directory) throws RaftRefused {
        try {
            Path file = Path.of(directory, ImageFile.NAME);
            // JRaft itself has written the file if it came from the leader.
            SecretFiles.protect(disk, file);
            ClusterImage image = ImageFile.read(disk, file);
            lastBytes = disk.size(file);
            bytesSinceLast = 0;
            return image;
        } catch (IOException | MalformedImageFile e) {
            throw new RaftRefused(String.valueOf(e.getMessage()));
        }
    }
}

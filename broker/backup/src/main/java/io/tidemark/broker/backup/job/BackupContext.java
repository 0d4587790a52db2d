package io.tidemark.broker.backup.job;

import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.BlockingSink;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/**
 * What the jobs of a broker use. Safe on any thread.
 *
 * @param transfers the threads that wait for the store
 * @param windowBytes the memory for the uploads or downloads of one job
 */
public record BackupContext(BrokerContext broker, MirrorController controller, ObjectStore store,
        Executor transfers, long windowBytes, TransferThrottle uploads, TransferThrottle downloads) {
    private static final int IMAGE_POLL_MS = 10;
    private static final int MAX_IMAGE_POLLS = 1_000;

    public ClusterImage image() {
        return broker.images().get();
    }

    public <T> T config(ConfigKey<T> key) {
        return broker.config().get(key);
    }

    public int brokerId() {
        return broker.config().nodeId();
    }

    public Clock clock() {
        return broker.clock();
    }

    public PointCatalog catalog() {
        return new PointCatalog(store, clock()::wallMs);
    }

    public TransferWindow newWindow() {
        return new TransferWindow(transfers, windowBytes);
    }

    /** Returns a window for the downloads of records. */
    public TransferWindow newDownloads(BackupJob job) {
        return new TransferWindow(transfers, windowBytes, bytes -> downloads.admit(bytes, job::pause));
    }

    public BlockReader reader(String history) {
        return new BlockReader(store, history);
    }

    public BlockWriter newWriter(PointName point, BackupJob job) {
        return new BlockWriter(store, point,
                new TransferWindow(transfers, windowBytes, new UploadProgress(uploads, job::pause, job)),
                broker.randomness());
    }

    /** Has the controllers make a change, waits until this broker has it, and returns the parts that they left out. */
    public List<String> change(BackupJob job, BackupChange.Builder change) throws IOException {
        MirrorResponse response = job.call(
                done -> controller.submit("", MirrorChange.newBuilder().setBackup(change).build(), done));
        Errors error = Errors.forCode((short) response.getErrorCode());
        if (error == Errors.FENCED_LEADER_EPOCH)
            throw new TransientFailure(response.getErrorMessage());
        if (RetryPolicy.isRetriable(error))
            throw new TransientFailure("The controllers have not confirmed a change (" + error
                    + "): check 'tidemark cluster status'.");
        if (error != Errors.NONE)
            throw new IOException(response.getErrorMessage());
        return response.getFindingsList().stream().map(MirrorFinding::getMessage).toList();
    }

    /** Returns an image with every change that was committed before this call. */
    public ClusterImage synchronize(BackupJob job) throws IOException {
        change(job, BackupChange.newBuilder().setSynchronize(true));
        return image();
    }

    /** Waits for an image with some content; {@code what} names it. */
    public ClusterImage awaitImage(BackupJob job, String what, Predicate<ClusterImage> condition)
            throws IOException {
        for (int polls = 0; polls < MAX_IMAGE_POLLS; polls++) {
            ClusterImage image = image();
            if (condition.test(image))
                return image;
            job.pause(IMAGE_POLL_MS);
        }
        throw new TransientFailure("The metadata of broker " + brokerId() + " lacks " + what + ".");
    }

    /** Throws if the level of the metadata has no backups. */
    public void requireLevel() throws IOException {
        if (image().features().level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_BACKUPS)
            throw new IOException("Backups need level " + KnownFeatures.WITH_BACKUPS
                    + " of metadata.version: upgrade all nodes, then run 'tidemark features upgrade'.");
    }

    /**
     * Admits the uploads of a job, and counts them as its progress. A throttle lets an upload start at once and delays
     * the next one, so an upload counts only after that delay. Used by the thread of its job.
     */
    static final class UploadProgress implements BlockingSink<Integer> {
        private final TransferThrottle throttle;
        private final BlockingSink<Long> pause;
        private final BackupJob job;
        private int uncountedBytes;

        UploadProgress(TransferThrottle throttle, BlockingSink<Long> pause, BackupJob job) {
            this.throttle = throttle;
            this.pause = pause;
            this.job = job;
        }

        @Override
        public void accept(Integer bytes) throws IOException {
            throttle.admit(bytes, pause);
            job.advance(uncountedBytes);
            uncountedBytes = bytes;
        }
    }
}

package io.tidemark.broker.backup.job;

import io.tidemark.broker.backup.store.BlockingSink;
import java.io.IOException;

/**
 * Admits the uploads of a job, and counts them as its progress. A throttle lets an upload start at once and delays the
 * next one, so an upload counts only after that delay. Used by the thread of its job.
 */
final class UploadProgress implements BlockingSink<Integer> {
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

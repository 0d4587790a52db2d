package io.tidemark.replication.log;

import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.IoSupplier;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Whether a log may be used. It is offline for good after an I/O error or once it is retired, and on hold for a moment
 * while its directory is renamed. All work on its files passes through here. Owned by the log's thread.
 */
final class LogAvailability {
    private final SegmentFiles files;
    private @Nullable IOException failure;
    private boolean isRetired;
    private boolean isHeld;

    LogAvailability(SegmentFiles files) {
        this.files = files;
    }

    boolean isOffline() {
        return failure != null || isRetired || files.failure() != null;
    }

    /** Throws if the disk has failed, under this log or another one in the log directory. */
    void checkOnline() {
        IOException cause = failure == null ? files.failure() : failure;
        if (cause != null)
            throw new LogOfflineException(files.directory(), cause);
        if (isRetired)
            throw new LogOfflineException(files.directory(), new IOException("the log is retired"));
    }

    /**
     * Takes the log and its directory offline after an I/O error. The directory stays online if the cause is damage in
     * the log, or if the log is retired, since its files may be deleted.
     */
    LogOfflineException fail(IOException cause) {
        if (failure == null) {
            failure = cause;
            if (!isRetired && !(cause instanceof DamagedLogException))
                files.failed(cause);
        }
        return new LogOfflineException(files.directory(), cause);
    }

    /** Ends the use of the log; operations that still run on it have no effect. */
    void retire() {
        isRetired = true;
    }

    boolean isHeld() {
        return isHeld;
    }

    void hold() {
        isHeld = true;
    }

    void release() {
        isHeld = false;
    }

    /** Runs an operation and takes the log offline if it fails. Code that runs for every batch does this inline. */
    <T extends @Nullable Object> T onDisk(IoSupplier<T> work) {
        checkOnline();
        try {
            return work.run();
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** As {@link #onDisk}, for an operation without a result. */
    void doOnDisk(IoAction step) {
        checkOnline();
        try {
            step.run();
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** As {@link #onDisk}, but damage is reported to the caller and leaves the log online. */
    <T extends @Nullable Object> T lookUp(IoSupplier<T> work) throws DamagedLogException {
        checkOnline();
        try {
            return work.run();
        } catch (DamagedLogException e) {
            throw e;
        } catch (IOException e) {
            throw fail(e);
        }
    }
}

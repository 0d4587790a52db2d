package io.tidemark.replication.log;

import java.nio.file.Path;
import org.apache.kafka.common.protocol.Errors;

/** Thrown when the disk has failed under a log: the log, and all of its log directory, is offline until a restart. */
public final class LogOfflineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LogOfflineException(Path partitionDirectory, Throwable cause) {
        super("The log in " + partitionDirectory + " is offline: " + cause, cause);
    }

    /** The error code for clients. */
    public Errors error() {
        return Errors.KAFKA_STORAGE_ERROR;
    }
}

package io.tidemark.replication.s3;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;

/** Opens the store that an address names. */
public final class ObjectStores {
    private ObjectStores() {}

    /**
     * Opens a store. A directory is accessed at once, a bucket only by the first operation.
     *
     * @param s3 how a bucket is reached; ignored for a directory
     * @throws IOException if the store cannot be used as it is configured; the message is a sentence for operators
     */
    public static ObjectStore open(RemoteStorageUrl url, S3Connection s3, Disk disk, Clock clock,
            Randomness randomness) throws IOException {
        return switch (url) {
            case RemoteStorageUrl.Directory directory ->
                DirectoryStore.open(disk, directory.path(), clock, randomness);
            case RemoteStorageUrl.Bucket bucket -> S3Store.open(bucket, s3);
        };
    }
}

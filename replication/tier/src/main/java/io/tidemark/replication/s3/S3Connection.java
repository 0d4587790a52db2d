package io.tidemark.replication.s3;

import java.net.URI;
import java.util.Optional;

/**
 * How a store with S3's API is reached.
 *
 * @param endpoint the address of a store other than Amazon's
 * @param region the region of the bucket; if empty, that of the node's environment
 * @param usesPathStyle whether the bucket is named in the path of a request instead of the host's name
 */
public record S3Connection(Optional<URI> endpoint, Optional<String> region, boolean usesPathStyle) {
    /** The store's name in messages. */
    String describe() {
        return endpoint.map(each -> "the store at " + each).orElse("Amazon S3");
    }
}

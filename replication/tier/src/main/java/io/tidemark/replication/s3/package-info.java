/**
 * The store in which replicas keep old segments. {@link io.tidemark.replication.s3.ObjectStores}
 * chooses the store by the address in {@code remote.log.storage.url}, and {@link io.tidemark.replication.s3.S3Store} speaks
 * to any store with S3's API through Amazon's client, whose classes are used in this package alone. A node that keeps its
 * segments elsewhere, or has no tiered storage, does not load them.
 *
 * <p><b>Threads.</b> Stores block, and are called only on I/O threads. They may be shared by several.
 */
@NullMarked
package io.tidemark.replication.s3;

import org.jspecify.annotations.NullMarked;

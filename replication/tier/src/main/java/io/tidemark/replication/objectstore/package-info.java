/**
 * Access to an object store, whatever the objects mean. The segments of partitions ({@code replication.tier}) and the
 * catalog of a cluster build on it. {@code RemoteStorageKeys} defines its configuration.
 *
 * <p><b>Structure.</b> {@link io.tidemark.replication.objectstore.ObjectStore} is the port. {@link
 * io.tidemark.replication.objectstore.DirectoryStore} implements it on a shared directory, and {@code replication.s3}
 * on S3. {@link io.tidemark.replication.objectstore.JsonObject} is the checksummed format of the objects that describe
 * others, and {@link io.tidemark.replication.objectstore.StoreWriter} identifies the process that writes.
 *
 * <p><b>Threads.</b> A store blocks, and is called only on I/O threads. {@link
 * io.tidemark.replication.objectstore.Transfers} runs work there, reports its outcome to {@link
 * io.tidemark.replication.objectstore.StoreHealth}, and returns the result to a shard as a task.
 */
@NullMarked
package io.tidemark.replication.objectstore;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps slow and hung disks from blocking the shards that append to them, and completes writes on full ones
 * ({@code BallastDisk}). docs/internals/slow-disks.md explains the rules.
 *
 * <p><b>Structure.</b> The logs of a broker use a {@link io.tidemark.common.disk.PacedDisk}, and their replicas obey
 * its {@link io.tidemark.common.disk.DirectoryWrites}. For each log directory, {@code WriteBack} limits the dirty
 * pages, so that the kernel does not have to. A shard's writes can also pass through a {@code WriteQueue}, so that the shard
 * can leave them behind when the directory hangs. They always do on a broker with several directories.
 *
 * <p><b>Threads.</b> Each directory has threads for its write-back, and each queue has one. They end while they are idle.
 */
@NullMarked
package io.tidemark.common.disk;

import org.jspecify.annotations.NullMarked;

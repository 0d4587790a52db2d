/**
 * Keeps the page cache of slow disks from filling up, and completes writes on full ones ({@code BallastDisk}).
 * docs/internals/slow-disks.md explains the rules.
 *
 * <p><b>Structure.</b> The logs of a broker are written to a {@link io.tidemark.common.disk.PacedDisk}, and their replicas
 * obey the {@link io.tidemark.common.disk.DirectoryWrites} of their directory. There {@code PacedDirectory} limits the
 * dirty pages, so that the kernel does not have to.
 *
 * <p><b>Threads.</b> Each directory has threads for its write-back. They end while they are idle.
 */
@NullMarked
package io.tidemark.common.disk;

import org.jspecify.annotations.NullMarked;

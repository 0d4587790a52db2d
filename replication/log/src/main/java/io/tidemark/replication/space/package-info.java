/**
 * The free space of the disks under the log directories: a reserve that clients' records may not use, and a forecast of
 * when it begins.
 *
 * <p>Each log directory has a {@link io.tidemark.replication.space.DiskSpace}. {@link
 * io.tidemark.replication.space.SpaceWatch} has it looked up about once a second by a thread that may block; the more
 * often, the less there is. The result is a {@link io.tidemark.replication.space.Room}, a plain flag that leaders and
 * followers read. {@code SpaceTrend} is the forecast.
 *
 * <p><b>Threads.</b> The results may be read on any thread; one thread at a time looks.
 */
@NullMarked
package io.tidemark.replication.space;

import org.jspecify.annotations.NullMarked;

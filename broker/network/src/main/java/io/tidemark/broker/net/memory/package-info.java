/**
 * Divides the memory for the frames of requests among connections.
 *
 * <p>A connection reserves a frame's whole length from the {@link io.tidemark.broker.net.memory.FrameMemory} before it
 * reads more than the beginning, so frames that are half received cannot deadlock. The memory has a
 * {@code MemoryLane} for each kind of frame: writes that wait for followers cannot take what fetches and heartbeats
 * need, and large writes cannot take what small ones need. Within a lane, users take turns.
 *
 * <p><b>Threads.</b> Each lane is owned by a shard. A {@link io.tidemark.broker.net.memory.FrameReservation} is used on
 * the shard of its connection, which is that of its lane unless the frame is very large.
 */
@NullMarked
package io.tidemark.broker.net.memory;

import org.jspecify.annotations.NullMarked;

/**
 * Simulated implementations of the ports in {@code io.tidemark.common.port}, without threads, waiting or a disk, all
 * driven by one seed.
 *
 * <p><b>Time and threads.</b> {@link io.tidemark.sim.SimulatedScheduler} runs the tasks of all shards of all nodes on
 * the thread of the test. Guaranteed: the tasks of one shard run in the order of their submission; a timer never fires
 * early; timers of one shard that are due together fire in the order in which they were set. Not guaranteed: the order
 * between shards, and the duration of a pool's task; a process may pause ({@code pause}) or die ({@code kill},
 * {@link io.tidemark.sim.SimulatedCrash}) between two tasks or in the middle of a disk operation. Time passes within a
 * task only while it blocks in {@link io.tidemark.sim.SimulatedScheduler#await}. Not simulated: two threads that access
 * the same memory at once; a pool's task must not share state with its shard.
 *
 * <p><b>Disk.</b> {@link io.tidemark.sim.SimulatedDisk} guarantees only the contract of
 * {@link io.tidemark.common.port.Disk}.
 * <ul>
 *   <li>A crash of the process loses no completed operation. The interrupted one takes effect or not; a write is cut at
 *       any byte.
 *   <li>A power failure keeps the bytes that a force has covered and no truncation has removed since, and the names
 *       that {@code syncDirectory} has covered. Of each file's other bytes it loses all, or none, or all from some byte
 *       on, or any pages (of 4 KiB by default, or a sector's 512 bytes): lost pages contain their old durable content,
 *       even if it had been truncated, or zeros; torn pages begin with new and end with old content. The length may be
 *       anything between the shortest and the longest since the last force.
 *   <li>Each unsynced change of names is kept or lost independently, but atomically, and never kept without the earlier
 *       ones of the same name. So a file whose bytes were forced may have no name, a rename may be undone, a deleted
 *       file may be back, and a later change may survive an earlier one. A new name is durable when its own directory
 *       is synced; ext4 and XFS guarantee more and keep the order.
 *   <li>A failed force writes nothing, and the next one does not retry those pages (Linux since 4.13): reads return
 *       them until the power fails. A write that fails with EIO or on a full disk writes any part of its bytes.
 *   <li>Bits are flipped and files truncated only by explicit calls of a test.
 * </ul>
 * Not simulated: bytes that are corrupted while a force reports success, a full disk for names, permissions, links,
 * interrupts. Writes are visible to reads immediately. Operations take no time; a test that needs slow ones runs them
 * on a {@link io.tidemark.sim.SimulatedProcess#pool}, or gives the write-back a rate with {@link io.tidemark.sim.RatedDisk}.
 *
 * <p><b>Network.</b> {@link io.tidemark.sim.SimulatedNetwork} connects hosts, whose addresses outlive their processes.
 * <ul>
 *   <li>A connection has the guarantees of TCP: until it breaks, messages arrive in order and exactly once. There is no
 *       order between connections: a message over an old one may arrive after a message over the one that replaced it.
 *   <li>When a connection breaks, the messages in flight arrive up to a random one and are lost from there on, in each
 *       direction. Both ends are notified, each with its own latency. The same happens when a process dies: its machine
 *       resets its connections, also those that the process had not accepted yet.
 *   <li>A direction between two hosts may have a bandwidth, which its connections share equally. A message with a size
 *       takes the time to send it, and then the latency.
 *   <li>A paused process keeps its connections, and its machine accepts new ones.
 *   <li>A connection to a port where no process listens is refused. Nothing passes a cut, no refusal and no reset
 *       either, even if only one direction is cut. When the cut heals, delayed messages and resets arrive.
 *   <li>To simulate a power failure of a host, isolate the host and kill its process.
 *   <li>A datagram may be lost, duplicated or reordered, like the requests of a protocol that retries them over other
 *       connections.
 * </ul>
 * Not simulated: a full TCP window (unread messages are queued without a bound), corrupted bytes, partial messages, and
 * failed name resolution.
 *
 * <p>Everything here is owned by one thread, except for the clock, the disk and the fault handler.
 */
@NullMarked
package io.tidemark.sim;

import org.jspecify.annotations.NullMarked;

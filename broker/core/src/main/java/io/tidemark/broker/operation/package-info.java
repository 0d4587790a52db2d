/**
 * The operations that Kafka's protocol lacks, such as a scrub or a change of a mirror. The request NodeStatus carries
 * them. Each feature declares its own {@link io.tidemark.broker.operation.NodeOperation}s, and no other code reads
 * their fields, so a field without an operation has no effect.
 *
 * <p><b>Threads.</b> A handler is called on the shard of its connection, and may complete its call on any thread. Rules
 * run where those of Kafka's requests do: see {@code broker.access}.
 */
@NullMarked
package io.tidemark.broker.operation;

import org.jspecify.annotations.NullMarked;

/**
 * Queues over HTTP, on share groups. The locks are with the partitions' leaders, and a {@code Receipt} names one, so any node
 * can settle a record, and a node that dies loses nothing.
 *
 * <p>A {@code QueueMember} keeps this node in the group. A {@code QueueReceiver} matches the waiting calls of one user with the
 * {@code LeaderSession}s that may have records. Both end when they are idle. The gateway's event loop owns them.
 */
@NullMarked
package io.tidemark.broker.rest.queue;

import org.jspecify.annotations.NullMarked;

/**
 * What the groups have in common whose members send heartbeats of their own protocol, such as consumer groups (KIP-848),
 * streams groups (KIP-1071) and share groups (KIP-932): which member a request comes from, and the refusal
 * of their requests.
 *
 * <p><b>Threads.</b> Called on the shard of the group's partition, during steps.
 */
@NullMarked
package io.tidemark.broker.group.member;

import org.jspecify.annotations.NullMarked;

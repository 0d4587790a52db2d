/**
 * The classic rebalance protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup, with static members (KIP-345). One
 * member, the leader, computes the assignments; the broker makes sure that all members are in the same generation.
 *
 * <pre>
 *   {@link io.tidemark.broker.group.classic.ClassicGroups} -> a class per request: {@code JoinGroups}, {@code SyncGroups}, {@code LeaveGroups}, {@code Descriptions}
 *                     -> {@code Rebalances}: from one generation to the next, by the {@code ClassicGroupState} of the group
 *                     -> {@code ClassicGroup}, {@code Members}, {@code Member}: the members and their pending requests
 * </pre>
 *
 * <p><b>State.</b> The log has each group with its last assignments, or as empty. The rest (which members have joined,
 * pending requests, timers) is lost with the coordinator, and the members build it again. Empty groups are not kept in
 * memory. The callback of an append first checks that the group's phase and generation are unchanged: the same pair does not
 * occur twice.
 *
 * <p><b>Differences from Kafka.</b> When a member has two JoinGroup or SyncGroup requests pending, the first one fails with
 * REBALANCE_IN_PROGRESS. A static member that returns with other topics causes a rebalance. New members do not displace
 * those that have yet to join again. A rebalance timeout of 0 counts as the session timeout. A group with assigned member
 * ids but no members does not exist. The memory of a group's members is bounded.
 */
@NullMarked
package io.tidemark.broker.group.classic;

import org.jspecify.annotations.NullMarked;

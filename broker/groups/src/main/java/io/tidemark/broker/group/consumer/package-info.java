/**
 * Consumer groups with the protocol of KIP-848: the coordinator distributes the partitions, and each member moves to
 * its share at its own pace, by heartbeats alone. A member gives up partitions first; nobody else gets them before.
 *
 * <pre>
 *   ConsumerGroupHeartbeat -> {@link io.tidemark.broker.group.consumer.ConsumerGroups}
 *       {@code HeartbeatFields}  is the request valid?      {@code SenderIdentity}  which member, which epoch?
 *       {@code ExpressionSearches}  topics that match a regular expression
 *       {@code GroupRebalance}  members or topics have changed: a new epoch, and a new target for each member
 *       {@code Reconciliation}  the member's next step from what it has to what it should have
 *     -> records -> broker.coordinator -> response, once they are committed
 *
 *   JoinGroup, SyncGroup, Heartbeat -> {@code ClassicJoins}, {@code ClassicMembers}: classic members of such a group
 *       {@code GroupAdmission}  limits and migration policy      {@code GroupConversions}  upgrade and downgrade
 * </pre>
 *
 * <p><b>State.</b> All of it is in the log ({@link io.tidemark.broker.group.state.StoredConsumerGroup}), except the
 * sessions of members, which restart with each coordinator. Decisions are based on the newest state.
 *
 * <p><b>Threads.</b> Called on the shard of the group's partition, during steps.
 */
@NullMarked
package io.tidemark.broker.group.consumer;

import org.jspecify.annotations.NullMarked;

/**
 * Streams groups (KIP-1071): the coordinator knows the topology of a Kafka Streams application, has its internal topics
 * created, and distributes its tasks. As with consumer groups, each member moves to its share at its own pace, by
 * heartbeats alone.
 *
 * <pre>
 *   StreamsGroupHeartbeat -> {@link io.tidemark.broker.group.streams.StreamsGroups}
 *       {@code StreamsFields}  is the request valid?
 *       {@code TopologyPlan}  which topics are missing, how many tasks are there?
 *       {@code TaskRebalance}  members or topics have changed: a new epoch, and new targets for all members
 *       {@code TaskReconciliation}  the member's next step from the tasks that it has to those that it should have
 *     -> records -> broker.coordinator -> response, once they are committed; missing topics are created
 * </pre>
 *
 * <p><b>State.</b> All of it is in the log ({@link io.tidemark.broker.group.state.StoredStreamsGroup}), except sessions,
 * what members say of their stores, and a requested shutdown ({@code LiveApplication}).
 *
 * <p><b>Threads.</b> Called on the shard of the group's partition, during steps.
 */
@NullMarked
package io.tidemark.broker.group.streams;

import org.jspecify.annotations.NullMarked;

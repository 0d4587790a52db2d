/**
 * A Kafka Streams application as its group knows it (KIP-1071): subtopologies with the topics that they read and write,
 * and the tasks that follow from them. Immutable values and pure functions.
 *
 * <pre>
 *   {@link io.tidemark.broker.group.topology.StreamsTopology}, as the members send it
 *       + the topics of the cluster --> {@link io.tidemark.broker.group.topology.TopologyPlan}: partition counts, missing topics, tasks
 * </pre>
 */
@NullMarked
package io.tidemark.broker.group.topology;

import org.jspecify.annotations.NullMarked;

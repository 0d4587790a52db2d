/**
 * The time of a node in a cluster: {@link io.tidemark.broker.clock.ClusterClock} is the machine's clock, compared with
 * those of the other nodes. Each pull of metadata carries the node's time to the active controller, whose response says
 * how far that is ahead of most nodes ({@code ClockOffsets} in the controller). The comparisons arrive on the shard that
 * applies the metadata; the time may be read on any thread.
 */
@NullMarked
package io.tidemark.broker.clock;

import org.jspecify.annotations.NullMarked;

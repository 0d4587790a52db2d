/**
 * How the parts of a mirror reach the source cluster and the active controller. The node implements these interfaces
 * with its connections, and a simulation with its own network. The package has no state.
 */
@NullMarked
package io.tidemark.broker.mirror.port;

import org.jspecify.annotations.NullMarked;

/**
 * What a node knows of the network to other nodes: their addresses, and the measurements with which failure detectors
 * tell a slow peer or a busy machine from a failure.
 *
 * <p><b>Threads.</b> Everything is safe on any thread, without a lock.
 */
@NullMarked
package io.tidemark.common.peer;

import org.jspecify.annotations.NullMarked;

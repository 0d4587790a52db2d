/** Tests of consumer groups (KIP-848), by examples and by a simulation with random faults. */
@NullMarked
package io.tidemark.broker.group.consumer;

import org.jspecify.annotations.NullMarked;

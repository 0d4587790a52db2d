/** Tests of share groups (KIP-932), by examples and by a simulation with random faults. */
@NullMarked
package io.tidemark.broker.group.share;

import org.jspecify.annotations.NullMarked;

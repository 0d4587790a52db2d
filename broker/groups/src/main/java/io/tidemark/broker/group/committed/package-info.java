/**
 * The committed offsets of one group in memory. A node may hold many millions, so they are kept in primitive arrays, and
 * become objects only while they are read. Immutable; thread-safe.
 */
@NullMarked
package io.tidemark.broker.group.committed;

import org.jspecify.annotations.NullMarked;

/**
 * The committed offsets of groups, independent of the members' rebalance protocol: commit, fetch, deletion,
 * expiration and eviction, and the offsets of added partitions.
 */
@NullMarked
package io.tidemark.broker.group.offset;

import org.jspecify.annotations.NullMarked;

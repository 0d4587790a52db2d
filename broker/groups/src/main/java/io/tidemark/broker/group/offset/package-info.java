/**
 * The committed offsets of groups, independent of the members' rebalance protocol: commit, fetch, deletion and
 * expiration.
 */
@NullMarked
package io.tidemark.broker.group.offset;

import org.jspecify.annotations.NullMarked;

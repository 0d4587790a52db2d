/**
 * Searches records where they are stored. A client asks each leader for one short step after the other, so a search has
 * no state here, and ends when its client stops asking.
 *
 * <p>A step is blocking code on one thread of a pool. A partition's shard only finds the region of a file, as it does for
 * a consumer; reading, decompressing and comparing happen on that thread.
 */
@NullMarked
package io.tidemark.broker.search;

import org.jspecify.annotations.NullMarked;

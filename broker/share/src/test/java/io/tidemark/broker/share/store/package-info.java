/** Tests of the calls to share coordinators. {@code broker.sim} has those of the whole path. */
@NullMarked
package io.tidemark.broker.share.store;

import org.jspecify.annotations.NullMarked;

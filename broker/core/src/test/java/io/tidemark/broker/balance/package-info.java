/** Tests of the broker's part in the automatic balance, on a simulated shard. */
@NullMarked
package io.tidemark.broker.balance;

import org.jspecify.annotations.NullMarked;

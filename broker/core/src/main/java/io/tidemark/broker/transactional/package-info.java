/**
 * What the rest of a broker knows of transactions: their producers, their ends, and the check that a partition is part of one before records or offsets are written to it. The module {@code broker/transactions} implements them.
 */
@NullMarked
package io.tidemark.broker.transactional;

import org.jspecify.annotations.NullMarked;

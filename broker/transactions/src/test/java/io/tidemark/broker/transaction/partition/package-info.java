/** Tests of transactions in the partitions that this broker leads. */
@NullMarked
package io.tidemark.broker.transaction.partition;

import org.jspecify.annotations.NullMarked;

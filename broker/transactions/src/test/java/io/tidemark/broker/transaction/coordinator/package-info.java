/** Tests of the transaction coordinator, step by step. */
@NullMarked
package io.tidemark.broker.transaction.coordinator;

import org.jspecify.annotations.NullMarked;

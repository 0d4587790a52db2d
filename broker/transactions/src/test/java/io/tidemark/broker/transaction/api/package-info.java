/** Tests of requests about transactions and producer ids. */
@NullMarked
package io.tidemark.broker.transaction.api;

import org.jspecify.annotations.NullMarked;

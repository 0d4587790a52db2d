/** Tests of requests between brokers. */
@NullMarked
package io.tidemark.broker.peer;

import org.jspecify.annotations.NullMarked;

/** Tests reading, printing and committing with Kafka's {@code MockConsumer}. */
@NullMarked
package io.tidemark.cli.consume;

import org.jspecify.annotations.NullMarked;

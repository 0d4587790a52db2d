/** Tests what the history says about operations of Kafka's {@code MockProducer} and {@code MockConsumer}. */
@NullMarked
package io.tidemark.cli.verify.workload;

import org.jspecify.annotations.NullMarked;

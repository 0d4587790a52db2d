/** Tests reading dead letters and sending them back, with logs in memory and Kafka's {@code MockProducer}. */
@NullMarked
package io.tidemark.cli.redrive;

import org.jspecify.annotations.NullMarked;

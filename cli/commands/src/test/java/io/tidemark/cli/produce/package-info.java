/** Tests sending lines with Kafka's {@code MockProducer}. */
@NullMarked
package io.tidemark.cli.produce;

import org.jspecify.annotations.NullMarked;

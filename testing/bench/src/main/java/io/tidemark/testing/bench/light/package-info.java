/**
 * A writer with little load, whose waits show what other load or a fault costs an application. A {@code LightWriter}
 * sends on its own thread through the {@code LightProducer} of a library, whose thread reports the acknowledgements.
 */
@NullMarked
package io.tidemark.testing.bench.light;

import org.jspecify.annotations.NullMarked;

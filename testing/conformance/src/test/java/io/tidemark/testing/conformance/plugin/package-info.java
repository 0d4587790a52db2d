/** Runs the distribution with a jar of plug-ins that are written against Kafka's interfaces. */
@NullMarked
package io.tidemark.testing.conformance.plugin;

import org.jspecify.annotations.NullMarked;

/** Measures the container image beside Apache Kafka in the same base image. It needs a Docker engine on this machine, and removes what it has started. */
@NullMarked
package io.tidemark.testing.bench.container;

import org.jspecify.annotations.NullMarked;

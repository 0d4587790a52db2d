/**
 * Clusters of real processes for tests, benchmarks and the fault harness: of the packed distribution ({@link io.tidemark.testing.cluster.TidemarkCluster}) or of Apache Kafka, with the clients, stores and networks around them.
 */
@NullMarked
package io.tidemark.testing.cluster;

import org.jspecify.annotations.NullMarked;

/** Tests the ways from a cluster of Apache Kafka to Tidemark, with one secured cluster and one workload. */
@NullMarked
package io.tidemark.testing.system.migration;

import org.jspecify.annotations.NullMarked;

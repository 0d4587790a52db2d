/** Tests the ways to this version, from Apache Kafka and from earlier releases, with one workload. */
@NullMarked
package io.tidemark.testing.system.migration;

import org.jspecify.annotations.NullMarked;

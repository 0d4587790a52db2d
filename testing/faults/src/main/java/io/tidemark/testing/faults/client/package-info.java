/** What the workloads in the harness's own threads share: clients other than Kafka's, and a count of the work of each. */
@NullMarked
package io.tidemark.testing.faults.client;

import org.jspecify.annotations.NullMarked;

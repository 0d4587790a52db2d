/**
 * The load of {@code --load saturating}: librdkafka writers on their default settings, beside the workloads. Without
 * faults a cluster may only slow them down; with faults it must keep the records that it has acknowledged.
 */
@NullMarked
package io.tidemark.testing.faults.saturation;

import org.jspecify.annotations.NullMarked;

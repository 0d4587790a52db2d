/** Tests of the measurement of disks. */
@NullMarked
package io.tidemark.broker.latency;

import org.jspecify.annotations.NullMarked;

/** Tests of the metrics that clients push. */
@NullMarked
package io.tidemark.broker.telemetry;

import org.jspecify.annotations.NullMarked;

/** Tests of the dashboard and the alerts in {@code deploy/monitoring}. */
@NullMarked
package io.tidemark.testing.system.monitoring;

import org.jspecify.annotations.NullMarked;

/**
 * Tests of the quorum, replication and logins, on clusters of real processes.
 */
@NullMarked
package io.tidemark.testing.system.cluster;

import org.jspecify.annotations.NullMarked;

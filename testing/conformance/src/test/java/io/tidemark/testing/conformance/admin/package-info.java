/** Scenarios of framing, metadata, topics, configs, quotas, credentials and the controller quorum. */
@NullMarked
package io.tidemark.testing.conformance.admin;

import org.jspecify.annotations.NullMarked;

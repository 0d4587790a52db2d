/** The connections between simulated brokers, and what handles their requests. */
@NullMarked
package io.tidemark.broker.sim.link;

import org.jspecify.annotations.NullMarked;

/**
 * A cluster with three brokers and one partition, as a state space. This package is the environment: what may happen
 * next, within a {@link io.tidemark.testing.model.cluster.SearchScope}, and what must hold. How a broker or the
 * controller reacts is up to the product.
 */
@NullMarked
package io.tidemark.testing.model.cluster;

import org.jspecify.annotations.NullMarked;

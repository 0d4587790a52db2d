/**
 * Measures three nodes on the profile {@code cloud}. A {@code CloudPart} makes a {@code CloudCluster} of each product,
 * and runs its {@code CloudCase}s on it. A {@code CloudTrial} has the live writers and the figures of one case on one
 * product. The main thread owns all of them.
 */
@NullMarked
package io.tidemark.testing.bench.cloud;

import org.jspecify.annotations.NullMarked;

/** Tests of searches that need the simulated cluster. */
@NullMarked
package io.tidemark.broker.search;

import org.jspecify.annotations.NullMarked;

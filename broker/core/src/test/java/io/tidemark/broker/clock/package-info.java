/** Tests of the clock that is compared with those of other nodes. */
@NullMarked
package io.tidemark.broker.clock;

import org.jspecify.annotations.NullMarked;

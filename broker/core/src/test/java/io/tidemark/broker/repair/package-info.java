/** Tests of the broker's part in repairs. */
@NullMarked
package io.tidemark.broker.repair;

import org.jspecify.annotations.NullMarked;

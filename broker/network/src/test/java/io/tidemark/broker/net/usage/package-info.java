/** Tests of the metrics by user. */
@NullMarked
package io.tidemark.broker.net.usage;

import org.jspecify.annotations.NullMarked;

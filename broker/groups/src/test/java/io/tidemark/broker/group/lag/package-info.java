/** Tests of the metrics of groups. */
@NullMarked
package io.tidemark.broker.group.lag;

import org.jspecify.annotations.NullMarked;

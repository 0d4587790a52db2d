/** Tests of the records that share groups have in flight. */
@NullMarked
package io.tidemark.broker.share.order;

import org.jspecify.annotations.NullMarked;

/** Tests of the assignors. */
@NullMarked
package io.tidemark.broker.group.assignor;

import org.jspecify.annotations.NullMarked;

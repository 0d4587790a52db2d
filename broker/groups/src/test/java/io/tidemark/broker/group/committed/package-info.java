/** Tests of the layout of committed offsets. */
@NullMarked
package io.tidemark.broker.group.committed;

import org.jspecify.annotations.NullMarked;

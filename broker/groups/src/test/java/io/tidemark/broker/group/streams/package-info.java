/** Tests of streams groups. */
@NullMarked
package io.tidemark.broker.group.streams;

import org.jspecify.annotations.NullMarked;

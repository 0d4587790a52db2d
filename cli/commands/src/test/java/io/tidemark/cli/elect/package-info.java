/** Tests which partitions need an election. */
@NullMarked
package io.tidemark.cli.elect;

import org.jspecify.annotations.NullMarked;

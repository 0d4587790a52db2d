/** Tests of how metadata and configs apply to the partitions of a broker. */
@NullMarked
package io.tidemark.broker.status;

import org.jspecify.annotations.NullMarked;

/** Tests of ids and of the names of topics. */
@NullMarked
package io.tidemark.common.id;

import org.jspecify.annotations.NullMarked;

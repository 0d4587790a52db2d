/** Tests of the plans that balance a cluster. */
@NullMarked
package io.tidemark.common.balance;

import org.jspecify.annotations.NullMarked;

/** Tests of {@code tidemark balance}. */
@NullMarked
package io.tidemark.cli.balance;

import org.jspecify.annotations.NullMarked;

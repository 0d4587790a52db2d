/** Tests of {@code tidemark quotas}. */
@NullMarked
package io.tidemark.cli.quotas;

import org.jspecify.annotations.NullMarked;

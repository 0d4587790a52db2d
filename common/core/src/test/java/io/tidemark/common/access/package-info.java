/** Tests of the authorizer, by examples and by comparison with a simple model. */
@NullMarked
package io.tidemark.common.access;

import org.jspecify.annotations.NullMarked;

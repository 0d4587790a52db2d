/** Tests of {@link io.tidemark.deploy.node}. */
@NullMarked
package io.tidemark.deploy.node;

import org.jspecify.annotations.NullMarked;

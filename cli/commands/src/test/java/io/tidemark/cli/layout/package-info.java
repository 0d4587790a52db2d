/** Tests of the plans for replicas. */
@NullMarked
package io.tidemark.cli.layout;

import org.jspecify.annotations.NullMarked;

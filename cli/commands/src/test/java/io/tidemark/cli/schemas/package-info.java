/** Tests of the commands for schemas. */
@NullMarked
package io.tidemark.cli.schemas;

import org.jspecify.annotations.NullMarked;

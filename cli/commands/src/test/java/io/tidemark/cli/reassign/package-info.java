/** Tests the progress of reassignments. */
@NullMarked
package io.tidemark.cli.reassign;

import org.jspecify.annotations.NullMarked;

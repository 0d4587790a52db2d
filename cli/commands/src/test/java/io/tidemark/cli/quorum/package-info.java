/** Tests what changes of the voters mean for the majority. */
@NullMarked
package io.tidemark.cli.quorum;

import org.jspecify.annotations.NullMarked;

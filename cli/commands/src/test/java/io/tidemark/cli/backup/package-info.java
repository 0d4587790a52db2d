/** Tests of the backup commands. */
@NullMarked
package io.tidemark.cli.backup;

import org.jspecify.annotations.NullMarked;

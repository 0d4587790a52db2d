/** Tests what is derived from the descriptions of share groups and streams groups. */
@NullMarked
package io.tidemark.cli.groups.kind;

import org.jspecify.annotations.NullMarked;

/** Tests the parts of the group commands that need no cluster. */
@NullMarked
package io.tidemark.cli.groups;

import org.jspecify.annotations.NullMarked;

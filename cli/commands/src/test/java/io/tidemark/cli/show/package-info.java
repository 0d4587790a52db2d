/** Tests the layout of tables. */
@NullMarked
package io.tidemark.cli.show;

import org.jspecify.annotations.NullMarked;

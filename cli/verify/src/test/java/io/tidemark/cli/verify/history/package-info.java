/** Tests that a history is read as it was written, also after its processes were killed. */
@NullMarked
package io.tidemark.cli.verify.history;

import org.jspecify.annotations.NullMarked;

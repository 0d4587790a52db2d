/**
 * Output of the commands that inspect log directories: JSON with stable field names, and text that is safe for a
 * terminal. Also resolves the paths that these commands are given, and hides secrets. Owned by a command's main thread.
 */
@NullMarked
package io.tidemark.deploy.output;

import org.jspecify.annotations.NullMarked;

/**
 * Reads remote storage as a whole, for the commands {@code tidemark tier}: which topics and offsets a new cluster can
 * restore, which clusters still use them, and which objects are orphans. Runs on the command's thread, and blocks.
 */
@NullMarked
package io.tidemark.deploy.restore;

import org.jspecify.annotations.NullMarked;

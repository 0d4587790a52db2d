/**
 * Searches the records of a topic, and deletes its oldest ones. Without the operator's consent, a deletion only shows
 * what would be lost. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.records;

import org.jspecify.annotations.NullMarked;

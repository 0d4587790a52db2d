/**
 * {@code tidemark quotas}: shows and changes the quotas of users, client ids and addresses, and shows who exceeds them.
 * Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.quotas;

import org.jspecify.annotations.NullMarked;

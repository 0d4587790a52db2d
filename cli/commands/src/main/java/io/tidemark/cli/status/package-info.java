/**
 * {@code tidemark cluster status} and {@code tidemark explain}: read the cluster once, and print the findings about all
 * of it or about one subject. Owned by a command's main thread.
 */
@NullMarked
package io.tidemark.cli.status;

import org.jspecify.annotations.NullMarked;

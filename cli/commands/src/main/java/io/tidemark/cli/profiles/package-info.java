/**
 * The commands that give names to clusters. A profile is a private file of client properties, which {@code --profile}
 * selects. None of these commands connects to a cluster.
 */
@NullMarked
package io.tidemark.cli.profiles;

import org.jspecify.annotations.NullMarked;

/**
 * The pages of the backup: its state, its restore points, and the commands that verify or restore one. They run on the
 * console's pool, and ask the broker that makes the points as the user.
 */
@NullMarked
package io.tidemark.broker.console.backups;

import org.jspecify.annotations.NullMarked;

/**
 * Asks the broker that makes the restore points for the state of the backup, and runs jobs on it. The commands and the
 * console share it. Its calls block the thread that makes them.
 */
@NullMarked
package io.tidemark.common.admin.backup;

import org.jspecify.annotations.NullMarked;

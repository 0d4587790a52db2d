/**
 * The commands below {@code tidemark log}, which inspect log directories and try the log engine out. The package
 * {@code io.tidemark.replication.inspect} reads and interprets the files; this one formats the results as text, or as
 * JSON whose field names are stable.
 *
 * <p>Each command runs on the process's main thread, which owns everything that it creates. Data passes from the
 * inspection through a sink or a record of plain values to the command's writer, one line at a time.
 */
@NullMarked
package io.tidemark.deploy.log;

import org.jspecify.annotations.NullMarked;

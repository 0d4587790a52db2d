/**
 * The commands that list, cancel and resume scheduled records. They parse the arguments and print the results of
 * {@code common.admin.schedules}, which asks the leaders. Each runs on the thread of its command line.
 */
@NullMarked
package io.tidemark.cli.schedules;

import org.jspecify.annotations.NullMarked;

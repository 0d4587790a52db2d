/**
 * Scheduled records under faults: threads of the harness write, replace and cancel schedules through several kinds of
 * clients, and one reads their target. The history is checked after the run. All times are those of the harness, whose
 * clock no fault changes.
 */
@NullMarked
package io.tidemark.testing.faults.schedules;

import org.jspecify.annotations.NullMarked;

/**
 * The rehearsal: an operator takes one loaded cluster through a bad week with the manual's commands.
 * {@code RehearsalIT} has the events, and {@code RecordAudit} the rules for the applications' records.
 */
@NullMarked
package io.tidemark.testing.system.rehearsal;

import org.jspecify.annotations.NullMarked;

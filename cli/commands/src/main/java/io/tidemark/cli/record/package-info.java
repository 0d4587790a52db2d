/**
 * Converts records to and from JSON, so that {@code produce --json} can read the output of {@code consume --json}.
 * {@link io.tidemark.cli.record.RecordJson} lists the fields. Stateless; safe on any thread.
 */
@NullMarked
package io.tidemark.cli.record;

import org.jspecify.annotations.NullMarked;

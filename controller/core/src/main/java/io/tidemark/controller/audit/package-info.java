/**
 * Adds the events of the audit trail to the batch that has their changes, so that both are committed or neither.
 * {@code MetadataChanges} finds the changes by comparing two images, and {@code ChangeAudit} turns them into records.
 * The package has no state, and runs on the controller's shard.
 */
@NullMarked
package io.tidemark.controller.audit;

import org.jspecify.annotations.NullMarked;

/**
 * Backs a running cluster up, and restores it. This package joins the feature to the broker: it checks the rights of
 * requests, and passes them to queues of jobs on the shard that applies the metadata. Without {@code backup.url} it
 * creates nothing.
 */
@NullMarked
package io.tidemark.broker.backup;

import org.jspecify.annotations.NullMarked;

/**
 * The request NodeStatus, which Tidemark's nodes serve besides Kafka's requests: its key, its limits and, generated
 * from {@code node_status.proto} and the files of the features, its messages. Immutable; safe on any thread.
 */
@NullMarked
package io.tidemark.common.status;

import org.jspecify.annotations.NullMarked;

/**
 * {@code kafka-metadata-quorum.sh}: shows how far the controllers are, and adds and removes voters, with Kafka's options
 * and output. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.quorum;

import org.jspecify.annotations.NullMarked;

/**
 * {@code kafka-reassign-partitions.sh}: moves partitions between brokers, with Kafka's options, files and output. The
 * plans and the requests are those of {@code tidemark reassign}. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.reassign;

import org.jspecify.annotations.NullMarked;

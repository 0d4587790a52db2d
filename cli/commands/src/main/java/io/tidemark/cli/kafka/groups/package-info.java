/**
 * {@code kafka-consumer-groups.sh}: lists, describes, resets and deletes consumer groups, with Kafka's options and
 * output. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.groups;

import org.jspecify.annotations.NullMarked;

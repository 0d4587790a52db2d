/**
 * {@code kafka-acls.sh}: lists, adds and removes ACLs, with Kafka's options and output. Owned by the command's main
 * thread.
 */
@NullMarked
package io.tidemark.cli.kafka.acls;

import org.jspecify.annotations.NullMarked;

/** Tests for the parts of {@code kafka-consumer-groups.sh} that need no cluster. */
@NullMarked
package io.tidemark.cli.kafka.groups;

import org.jspecify.annotations.NullMarked;

/** Tests of {@link io.tidemark.cli.kafka.topics}. */
@NullMarked
package io.tidemark.cli.kafka.topics;

import org.jspecify.annotations.NullMarked;

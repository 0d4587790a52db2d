/** Tests of {@link io.tidemark.cli.kafka.election}. */
@NullMarked
package io.tidemark.cli.kafka.election;

import org.jspecify.annotations.NullMarked;

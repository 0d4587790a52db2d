/** Tests of {@link io.tidemark.cli.kafka.configs}. */
@NullMarked
package io.tidemark.cli.kafka.configs;

import org.jspecify.annotations.NullMarked;

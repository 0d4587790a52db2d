/** Tests what the commands for mirrors conclude from the answers of brokers. */
@NullMarked
package io.tidemark.cli.mirror;

import org.jspecify.annotations.NullMarked;

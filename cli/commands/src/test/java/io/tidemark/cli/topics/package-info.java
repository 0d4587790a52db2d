/** Tests of the commands about topics. */
@NullMarked
package io.tidemark.cli.topics;

import org.jspecify.annotations.NullMarked;

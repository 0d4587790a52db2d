/** Tests of the assembly of frames. */
@NullMarked
package io.tidemark.broker.net.frame;

import org.jspecify.annotations.NullMarked;

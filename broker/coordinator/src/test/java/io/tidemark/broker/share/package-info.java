/** What tests of share groups have in common. */
@NullMarked
package io.tidemark.broker.share;

import org.jspecify.annotations.NullMarked;

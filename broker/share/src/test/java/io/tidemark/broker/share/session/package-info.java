/** Tests of share sessions. */
@NullMarked
package io.tidemark.broker.share.session;

import org.jspecify.annotations.NullMarked;

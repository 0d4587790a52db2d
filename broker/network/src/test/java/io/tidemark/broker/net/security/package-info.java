/** Tests of the log of refused connections. */
@NullMarked
package io.tidemark.broker.net.security;

import org.jspecify.annotations.NullMarked;

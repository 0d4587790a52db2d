/** Tests of the handlers of client requests. */
@NullMarked
package io.tidemark.broker.api;

import org.jspecify.annotations.NullMarked;

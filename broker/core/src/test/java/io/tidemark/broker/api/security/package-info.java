/** Tests of requests about authentication and access. */
@NullMarked
package io.tidemark.broker.api.security;

import org.jspecify.annotations.NullMarked;

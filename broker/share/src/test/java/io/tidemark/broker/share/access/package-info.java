/** Tests of the access rules of share consumers. */
@NullMarked
package io.tidemark.broker.share.access;

import org.jspecify.annotations.NullMarked;

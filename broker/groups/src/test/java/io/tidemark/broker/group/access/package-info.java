/** Tests of the access rules of requests about groups. */
@NullMarked
package io.tidemark.broker.group.access;

import org.jspecify.annotations.NullMarked;

/** Tests of requests about groups and their offsets. */
@NullMarked
package io.tidemark.broker.group.api;

import org.jspecify.annotations.NullMarked;

/**
 * Joins mirrors to the node: {@link io.tidemark.broker.mirror.MirrorService} passes the metadata to their parts, serves
 * the requests of {@code tidemark mirror} on the I/O pool, and has their metrics. Rights are checked before, in {@code
 * broker.access}.
 */
@NullMarked
package io.tidemark.broker.mirror;

import org.jspecify.annotations.NullMarked;

/** Tests of the access rules of requests about the cluster. */
@NullMarked
package io.tidemark.broker.access.cluster;

import org.jspecify.annotations.NullMarked;

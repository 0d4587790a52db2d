/** Tests of requests about the cluster. */
@NullMarked
package io.tidemark.broker.api.cluster;

import org.jspecify.annotations.NullMarked;

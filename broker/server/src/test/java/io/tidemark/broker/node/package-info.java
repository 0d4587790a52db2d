/** Tests of starting, running and stopping a node. */
@NullMarked
package io.tidemark.broker.node;

import org.jspecify.annotations.NullMarked;

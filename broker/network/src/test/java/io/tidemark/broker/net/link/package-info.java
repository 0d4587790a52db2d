/** Tests of the connections to other brokers. */
@NullMarked
package io.tidemark.broker.net.link;

import org.jspecify.annotations.NullMarked;

/** Tests of the topologies of Kafka Streams applications. */
@NullMarked
package io.tidemark.broker.group.topology;

import org.jspecify.annotations.NullMarked;

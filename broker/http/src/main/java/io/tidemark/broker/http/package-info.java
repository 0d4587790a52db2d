/**
 * What an application on the node's HTTP listener sees: authenticated calls, and its replies to them. The listener has
 * its own threads, so nothing here runs on a shard.
 */
@NullMarked
package io.tidemark.broker.http;

import org.jspecify.annotations.NullMarked;

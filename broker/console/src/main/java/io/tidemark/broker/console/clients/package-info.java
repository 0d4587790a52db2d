/**
 * The pages of connections, and of the clients of a topic. The brokers apply the filter, since each names only so many
 * clients.
 */
@NullMarked
package io.tidemark.broker.console.clients;

import org.jspecify.annotations.NullMarked;

/**
 * Who is connected to the brokers, and who uses a topic, for the command and the console. Each broker reports its own
 * clients in NodeStatus.
 */
@NullMarked
package io.tidemark.cli.clients;

import org.jspecify.annotations.NullMarked;

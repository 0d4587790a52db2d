/**
 * {@code tidemark clients}: shows who is connected to the brokers, and who uses a topic. Each broker reports its own
 * clients in NodeStatus.
 */
@NullMarked
package io.tidemark.cli.clients;

import org.jspecify.annotations.NullMarked;

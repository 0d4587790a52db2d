/**
 * The web console. {@code web} turns calls into pages, {@code link} connects to the brokers as the user, and each other
 * package is one section of pages. Calls arrive on the HTTP listener's event loop, and run on a pool of their own.
 */
@NullMarked
package io.tidemark.broker.console;

import org.jspecify.annotations.NullMarked;

/**
 * {@code tidemark brokers}: shows the brokers, and moves what they hold before they are replaced or removed. Draining
 * and replacing are reassignments with a plan made for the purpose. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.brokers;

import org.jspecify.annotations.NullMarked;

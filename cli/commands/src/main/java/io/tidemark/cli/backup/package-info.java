/**
 * The commands of {@code tidemark backup}. The brokers do the work and reach the store, so a command needs no credentials
 * for it: it starts a job on one of them, and polls it on the main thread.
 */
@NullMarked
package io.tidemark.cli.backup;

import org.jspecify.annotations.NullMarked;

/**
 * Formats the output of commands: tables for people, records as JSON lines for programs. Text from a cluster is
 * untrusted, so tables replace control characters. Owned by a command's main thread.
 */
@NullMarked
package io.tidemark.cli.show;

import org.jspecify.annotations.NullMarked;

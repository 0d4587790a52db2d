/**
 * Formats and parses what the commands and the console both show: numbers, sizes, durations, tables and JSON lines.
 * Text from a cluster is untrusted, so tables replace control characters. {@code TextFile} reads the files of users.
 */
@NullMarked
package io.tidemark.common.admin.text;

import org.jspecify.annotations.NullMarked;

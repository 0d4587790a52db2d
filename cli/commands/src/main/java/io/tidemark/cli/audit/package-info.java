/**
 * The command that asks the audit trail. It turns its options into a question for {@code common.admin.audit}, and
 * prints the events to stdout, and what the answer may lack to stderr. It runs on the main thread.
 */
@NullMarked
package io.tidemark.cli.audit;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether the history of a run shows a broken promise.
 *
 * <p>The check has two phases. {@link io.tidemark.cli.verify.check.HistoryCollector} reads the history once and keeps
 * it in columns of primitive values ({@link io.tidemark.cli.verify.check.RunHistory}), less than 200 bytes for an
 * operation. Then each rule looks at the columns. All of it takes time in proportion to the length of the history. The
 * rules on groups and topics need the order of time alone, and are visitors of the history.
 *
 * <p>What a client does not know for certain is never held against the server: a record without a result may be in the
 * log or not, and a transaction without a result has committed if a reader of committed records has seen a part of it.
 * {@link io.tidemark.cli.verify.check.Rule} lists what is looked for.
 *
 * <p>Everything runs on the thread that calls {@link io.tidemark.cli.verify.check.HistoryChecker}.
 */
@NullMarked
package io.tidemark.cli.verify.check;

import org.jspecify.annotations.NullMarked;

/**
 * The report on a run: one HTML page that needs no other file and no network. It draws the faults above the latency and
 * the throughput of writes and the partitions that could not be written to, and lists the anomalies with the operations
 * that prove them. Two runs stand side by side, with the same scales.
 *
 * <p>{@link io.tidemark.cli.verify.report.TimelineBuilder} turns the history into figures of bounded size, and {@link
 * io.tidemark.cli.verify.report.ReportPage} writes the page. All text from a cluster or a user is escaped. Used by one
 * thread.
 */
@NullMarked
package io.tidemark.cli.verify.report;

import org.jspecify.annotations.NullMarked;

package io.tidemark.cli.verify.report;

/**
 * The writes that were acknowledged within one interval of a run.
 *
 * @param perSecond the acknowledged records a second
 * @param medianMs the median time from sending to the acknowledgement; NaN if there was none
 * @param p99Ms its 99th percentile
 * @param maxMs the longest
 */
record WritePoint(double perSecond, double medianMs, double p99Ms, double maxMs) {}

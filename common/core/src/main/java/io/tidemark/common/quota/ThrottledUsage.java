package io.tidemark.common.quota;

/**
 * How somebody is throttled.
 *
 * @param limit the amount per second that is allowed
 * @param perSecond the amount per second that was recorded
 * @param delayMs the last delay
 * @param sinceMs how long ago the first delay began
 */
public record ThrottledUsage(double limit, double perSecond, long delayMs, long sinceMs) {}

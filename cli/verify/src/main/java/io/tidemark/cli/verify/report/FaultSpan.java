package io.tidemark.cli.verify.report;

/**
 * A fault of a run.
 *
 * @param detail the kind of fault, a colon, and what it was; each kind has a row
 * @param fromSeconds when it began, since the run's beginning
 * @param toSeconds when it ended
 */
record FaultSpan(String detail, double fromSeconds, double toSeconds) {
    String kind() {
        int end = detail.indexOf(':');
        return end < 0 ? detail : detail.substring(0, end);
    }
}

package io.tidemark.common.admin.schedules;

/** The result of an attempt to cancel a schedule. */
public enum CancelOutcome {
    /** It was pending, and is never delivered. */
    CANCELLED,
    /** It was pending and no longer is, but a delivery may have come before the cancellation. */
    UNCERTAIN,
    /** Nothing was written. */
    NOT_PENDING;

    /** Returns a sentence about a schedule, without a full stop. */
    public String sentence(String id) {
        return switch (this) {
            case CANCELLED -> "Cancelled the schedule " + id;
            case UNCERTAIN -> "The schedule " + id
                    + " is no longer pending, but may have been delivered just before the cancellation";
            case NOT_PENDING ->
                "The schedule " + id + " is not pending: it was delivered or cancelled, or has never existed"
                        + " (an id that was written as JSON includes its quotes)";
        };
    }
}

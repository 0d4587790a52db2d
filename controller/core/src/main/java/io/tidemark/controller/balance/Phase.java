package io.tidemark.controller.balance;

/** What the automatic balance is doing. */
sealed interface Phase {
    /** It waits until it looks at the shares of the brokers again. */
    record Resting(long untilNanos) implements Phase {}

    /** It waits for the reports of the brokers, to make a plan. */
    record Looking(long sinceNanos) implements Phase {}

    /** It carries out a plan of so many moves. */
    record Moving(long sinceNanos, int planned) implements Phase {}
}

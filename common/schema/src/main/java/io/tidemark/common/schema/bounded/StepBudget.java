package io.tidemark.common.schema.bounded;

import java.util.function.Supplier;

/** Ends a job that takes more steps than its input justifies. */
public final class StepBudget {

    private final Supplier<RuntimeException> refusal;
    private long remaining;

    public StepBudget(long steps, Supplier<RuntimeException> refusal) {
        this.remaining = steps;
        this.refusal = refusal;
    }

    /** Counts steps, and throws the refusal if they exceed the budget. */
    public void spend(long steps) {
        remaining -= steps;
        if (remaining < 0)
            throw refusal.get();
    }
}

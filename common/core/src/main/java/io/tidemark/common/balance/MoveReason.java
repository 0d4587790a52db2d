package io.tidemark.common.balance;

import java.util.Locale;

/**
 * Why a partition moves.
 *
 * @param broker the broker that the goal is not met on
 * @param percent how much more it has than the mean of all active brokers; negative for less
 * @param isExchange whether the partition takes the place of another one that moves for this goal
 */
public record MoveReason(BalanceGoal goal, int broker, long percent, boolean isExchange) {
    static MoveReason of(BalanceGoal goal, int broker) {
        return new MoveReason(goal, broker, 0, false);
    }

    MoveReason inExchange() {
        return new MoveReason(goal, broker, percent, true);
    }

    /** The reason for an operator. */
    public String text() {
        return switch (goal) {
            case FACTOR -> "to change its replication factor";
            case DRAIN -> "broker " + broker + " is drained";
            case RACKS ->
                "to spread it over racks: broker " + broker + " shares its rack with another replica";
            case REPLICAS, BYTES, LOAD, LEADERS -> "to even out " + goal.name().toLowerCase(Locale.ROOT)
                    + (isExchange ? ", in exchange for another partition" : ": " + deviation());
        };
    }

    private String deviation() {
        boolean isCount = goal == BalanceGoal.REPLICAS || goal == BalanceGoal.LEADERS;
        return "broker %d has %d %% %s than the mean".formatted(broker, Math.abs(percent),
                percent >= 0 ? "more" : isCount ? "fewer" : "less");
    }
}

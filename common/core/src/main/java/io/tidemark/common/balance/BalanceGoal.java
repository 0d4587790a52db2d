package io.tidemark.common.balance;

/** What a move is for. An earlier goal takes precedence over a later one. */
public enum BalanceGoal {
    FACTOR, DRAIN, RACKS, REPLICAS, BYTES, LOAD, LEADERS
}

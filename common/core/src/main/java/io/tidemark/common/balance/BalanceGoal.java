package io.tidemark.common.balance;

/** What a move is for. An earlier goal takes precedence over a later one. */
public enum BalanceGoal {
    DRAIN, RACKS, REPLICAS, BYTES, LOAD, LEADERS
}

package io.tidemark.broker.coordinator;

import io.tidemark.common.budget.MemoryBudget;
import java.util.function.ToLongFunction;

/**
 * What the state in a coordinator's log takes from a budget. The runtime counts it while it loads and serves the state,
 * and returns it afterwards. It refuses nothing: a state machine asks the budget before it appends new state.
 *
 * @param bytes estimates the heap of a state; called after each step, so it must take constant time
 * @param <S> the state in the log
 */
public record StateSize<S>(MemoryBudget budget, ToLongFunction<S> bytes) {}

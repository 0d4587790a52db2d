/**
 * The memory budgets of offsets and groups: which new state a coordinator admits. The sizes come from the state in the
 * log, which the coordinator runtime charges. Thread-safe.
 */
@NullMarked
package io.tidemark.broker.group.budget;

import org.jspecify.annotations.NullMarked;

/**
 * The memory budgets: each kind of state that clients can create may take a share of the heap. Beyond it new state is
 * refused, and what exists keeps working. A budget is shared by all threads; an account has one owner.
 */
@NullMarked
package io.tidemark.common.budget;

import org.jspecify.annotations.NullMarked;

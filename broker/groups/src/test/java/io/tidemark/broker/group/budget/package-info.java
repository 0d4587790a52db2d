/** Tests of the memory budgets of offsets and groups. */
@NullMarked
package io.tidemark.broker.group.budget;

import org.jspecify.annotations.NullMarked;

/** Tests of the classic rebalance protocol: single rules, and a simulation with faults. */
@NullMarked
package io.tidemark.broker.group.classic;

import org.jspecify.annotations.NullMarked;

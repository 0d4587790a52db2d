/**
 * The tab that lists and cancels a topic's pending schedules. Its pages ask the leaders as the user, through
 * {@code common.admin.schedules}. They keep no state, and run on the threads of the console.
 */
@NullMarked
package io.tidemark.broker.console.schedules;

import org.jspecify.annotations.NullMarked;

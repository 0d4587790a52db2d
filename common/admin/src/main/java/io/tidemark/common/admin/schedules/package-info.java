/**
 * Finds the topics with schedules, and lists, cancels and resumes their schedules. The commands and the console share it. Its
 * calls block the thread that makes them.
 */
@NullMarked
package io.tidemark.common.admin.schedules;

import org.jspecify.annotations.NullMarked;

/**
 * Scheduled records on real nodes: clients, commands, refusals, and what moves or restores a topic with schedules.
 */
@NullMarked
package io.tidemark.testing.system.schedules;

import org.jspecify.annotations.NullMarked;

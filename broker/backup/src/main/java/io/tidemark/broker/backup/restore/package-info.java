/**
 * Lists, verifies and restores points; nothing here writes to the store. {@code RestoreRun} creates read-only topics, has
 * each broker fill those that it leads ({@code RestoreParticipant}), and promotes them. Its progress is in the metadata
 * and the logs, so any broker can continue it. All of it runs on the threads of jobs.
 */
@NullMarked
package io.tidemark.broker.backup.restore;

import org.jspecify.annotations.NullMarked;

/**
 * Makes restore points. On the coordinator, {@code PointSchedule} starts a {@code PointRun}, which takes all brokers
 * through the phases of {@code PointParticipant}. There {@code LocalCut} notes offsets and ends while commits are paused,
 * and {@code LogUploader} stores what the previous point lacks. All of it runs on the threads of jobs.
 */
@NullMarked
package io.tidemark.broker.backup.point;

import org.jspecify.annotations.NullMarked;

/**
 * {@code tidemark quorum recover}: makes a new quorum on stopped nodes. Each node describes its disks in a
 * {@code RecoveryReport}. From the same reports every node computes the same {@code RecoveryPlan}, and each controller
 * writes it as its first snapshot. Leaders are elected later, by the running controllers. Everything runs on the
 * command's thread, and blocks.
 */
@NullMarked
package io.tidemark.deploy.recover;

import org.jspecify.annotations.NullMarked;

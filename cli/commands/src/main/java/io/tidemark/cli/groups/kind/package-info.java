/**
 * The kinds of groups: finds out what a group is, and reads what share groups (KIP-932) and streams groups (KIP-1071)
 * have beside members and committed offsets. Called by a command's main thread; blocks until the cluster has responded.
 */
@NullMarked
package io.tidemark.cli.groups.kind;

import org.jspecify.annotations.NullMarked;

/**
 * The files in which teams declare topics, users, ACLs, quotas, the configs of groups and schemas. {@link
 * io.tidemark.common.admin.declared.StateReader} turns YAML into a {@link
 * io.tidemark.common.admin.declared.DeclaredState}, and {@link io.tidemark.common.admin.declared.StateWriter} does the
 * reverse. Nothing here contacts a cluster. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.common.admin.declared;

import org.jspecify.annotations.NullMarked;

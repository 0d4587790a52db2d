/**
 * {@code tidemark acls}: shows and changes the access rules (ACLs) of a cluster. Its options select them by user,
 * resource and role. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.acls;

import org.jspecify.annotations.NullMarked;

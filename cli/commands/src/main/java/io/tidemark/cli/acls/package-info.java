/**
 * {@code tidemark acls}: shows and changes the access rules (ACLs) of a cluster. {@link
 * io.tidemark.cli.acls.ClientRole} is also used by the script {@code kafka-acls.sh}. Owned by the command's main
 * thread.
 */
@NullMarked
package io.tidemark.cli.acls;

import org.jspecify.annotations.NullMarked;

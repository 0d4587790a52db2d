/** Tests of the commands about ACLs. */
@NullMarked
package io.tidemark.cli.acls;

import org.jspecify.annotations.NullMarked;

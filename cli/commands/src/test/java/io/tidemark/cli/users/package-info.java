/** Tests of the commands about users: how a password is read that must not be on a command line. */
@NullMarked
package io.tidemark.cli.users;

import org.jspecify.annotations.NullMarked;

/**
 * {@code tidemark users}: the users who log in with a password, which are SCRAM credentials in the metadata. {@link
 * io.tidemark.cli.users.PasswordOptions} gets a password that is on no command line.
 */
@NullMarked
package io.tidemark.cli.users;

import org.jspecify.annotations.NullMarked;

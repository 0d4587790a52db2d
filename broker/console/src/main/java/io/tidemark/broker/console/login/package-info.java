/**
 * Logins by a form or by OIDC, and their sessions. This package only collects and keeps credentials; the HTTP listener
 * checks them, for every request. Its event loop owns all state.
 */
@NullMarked
package io.tidemark.broker.console.login;

import org.jspecify.annotations.NullMarked;

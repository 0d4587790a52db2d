/**
 * Decisions about authentication (SCRAM credentials) and authorization (ACLs). The broker authorizes a request before
 * it forwards it.
 *
 * <p>Pure functions; a password never reaches them, and neither keys nor salts are in a response or a log. Threads:
 * any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.access;

import org.jspecify.annotations.NullMarked;

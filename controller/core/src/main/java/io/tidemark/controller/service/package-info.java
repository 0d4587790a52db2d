/**
 * Handles the forwarded requests that arrive at a controller's port, by their API key.
 *
 * <pre>
 *   CallServer.onCall --ForwardRequest--> {@link io.tidemark.controller.service.ForwardService} --key, version--> {@link io.tidemark.controller.service.CommandRegistry}
 *                                            |-- a Decision: submitted to the active controller
 *                                            `-- an Endpoint: served at once (registrations, heartbeats)
 * </pre>
 *
 * <p>A malformed or unknown request gets the status UNREADABLE and has no other effect. A queued request is parsed
 * only when it is decided, so that it needs no more memory than its bytes. Its response is serialized before its
 * records are proposed: a request whose response cannot be serialized is not executed.
 *
 * <p><b>Threads.</b> Everything here is confined to the controller's shard.
 */
@NullMarked
package io.tidemark.controller.service;

import org.jspecify.annotations.NullMarked;

/**
 * The command {@code tidemark security}: makes the files with which a cluster runs with TLS on all paths, users and
 * access rules. {@link io.tidemark.deploy.security.ClusterFiles} says which files there are, and writes those that are
 * missing; a file that exists is never replaced, except that renewing replaces certificates. So a run that was
 * interrupted can be repeated, and a repeated one can add nodes.
 *
 * <p>Everything runs on the command's thread.
 */
@NullMarked
package io.tidemark.deploy.security;

import org.jspecify.annotations.NullMarked;

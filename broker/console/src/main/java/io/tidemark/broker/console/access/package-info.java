/**
 * The pages of users, ACLs and quotas. Each removal names exactly one of them, and never a filter that could match
 * others.
 */
@NullMarked
package io.tidemark.broker.console.access;

import org.jspecify.annotations.NullMarked;

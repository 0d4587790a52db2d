/**
 * The access rules of the requests by which share consumers get records (KIP-932). The rules of the other requests about
 * share groups are in {@code broker.access.groups}.
 */
@NullMarked
package io.tidemark.broker.share.access;

import org.jspecify.annotations.NullMarked;

/**
 * Reads groups of all kinds, including share groups (KIP-932) and streams groups (KIP-1071): their offsets, and their
 * lag in records and in time. The lag takes a few requests for each hundred groups, and reads no records.
 */
@NullMarked
package io.tidemark.common.admin.groups;

import org.jspecify.annotations.NullMarked;

/**
 * Reads, changes and describes who may do what and how much: ACLs, the SCRAM credentials of users, and quotas. The
 * cluster gets only salted hashes of passwords.
 */
@NullMarked
package io.tidemark.common.admin.access;

import org.jspecify.annotations.NullMarked;

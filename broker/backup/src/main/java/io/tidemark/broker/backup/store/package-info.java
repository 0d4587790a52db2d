/**
 * The stored form of a backup: blocks with checksums, the objects that hold them, restore points, and their expiry.
 * Nothing here depends on a running cluster. All methods may block, and are called on the threads of jobs.
 */
@NullMarked
package io.tidemark.broker.backup.store;

import org.jspecify.annotations.NullMarked;

/**
 * {@code kafka-storage.sh}: gives the log directories of a node an identity before its first start. A node does that
 * itself; the tool is for guides that call it, and to choose the id of a new cluster. Owned by the command's main
 * thread; blocks on the disk.
 */
@NullMarked
package io.tidemark.deploy.storage;

import org.jspecify.annotations.NullMarked;

/**
 * Presents an image as a tree with paths such as {@code /topics/orders/0} and {@code /brokers/1}. A
 * {@link io.tidemark.common.metadata.tree.TreeNode} creates its children on demand, so that showing a part of an image
 * with a million partitions costs no more than that part. Immutable; safe on any thread. The commands print the tree.
 */
@NullMarked
package io.tidemark.common.metadata.tree;

import org.jspecify.annotations.NullMarked;

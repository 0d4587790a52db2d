/**
 * The commands {@code tidemark tier}: what is in remote storage, what is left over there, and how a new cluster continues
 * from it. They are not in {@code cli}, because most of them use the store themselves, with the code of the nodes: the
 * cluster tells them where it is ({@code StoreOptions}).
 *
 * <p><b>Threads.</b> Everything runs on the command's thread, and blocks.
 */
@NullMarked
package io.tidemark.deploy.tier;

import org.jspecify.annotations.NullMarked;

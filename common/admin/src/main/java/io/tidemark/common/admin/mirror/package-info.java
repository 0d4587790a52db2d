/**
 * The client of a cluster's mirrors: their definitions and progress, and whether a promotion loses nothing. It asks
 * every broker of this cluster and joins the answers; the nodes talk to the source.
 */
@NullMarked
package io.tidemark.common.admin.mirror;

import org.jspecify.annotations.NullMarked;

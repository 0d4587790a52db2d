/** Tests the diagnosis of clusters and groups on values, without a cluster. */
@NullMarked
package io.tidemark.common.admin.health;

import org.jspecify.annotations.NullMarked;

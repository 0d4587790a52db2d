/** Tests sending dead letters back, without a cluster. */
@NullMarked
package io.tidemark.common.admin.redrive;

import org.jspecify.annotations.NullMarked;

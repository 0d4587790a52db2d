/** Tests what is read for a diagnosis. */
@NullMarked
package io.tidemark.common.admin.health.read;

import org.jspecify.annotations.NullMarked;

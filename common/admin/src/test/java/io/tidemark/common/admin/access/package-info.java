/** Tests the values of quotas. */
@NullMarked
package io.tidemark.common.admin.access;

import org.jspecify.annotations.NullMarked;

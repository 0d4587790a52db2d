/** Tests the search for repeated schedules, without a cluster. */
@NullMarked
package io.tidemark.common.admin.schedules;

import org.jspecify.annotations.NullMarked;

/** Tests what is read of share groups and streams groups. */
@NullMarked
package io.tidemark.common.admin.groups;

import org.jspecify.annotations.NullMarked;

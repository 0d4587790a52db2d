/** Tests plans and the progress of copies. */
@NullMarked
package io.tidemark.common.admin.plan;

import org.jspecify.annotations.NullMarked;

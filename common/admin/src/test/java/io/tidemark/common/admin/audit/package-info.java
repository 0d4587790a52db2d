/** Tests of the questions to the audit trail. */
@NullMarked
package io.tidemark.common.admin.audit;

import org.jspecify.annotations.NullMarked;

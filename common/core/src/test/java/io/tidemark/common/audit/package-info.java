/** Tests of the audit trail's events. */
@NullMarked
package io.tidemark.common.audit;

import org.jspecify.annotations.NullMarked;

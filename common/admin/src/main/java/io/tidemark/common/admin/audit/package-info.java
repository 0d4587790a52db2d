/**
 * Answers questions from the audit trail, for the command and the console.
 *
 * <p>{@link io.tidemark.common.admin.audit.AuditTrail} takes a question, and searches the topic of the trail as the
 * caller, with the search of records. The answer has the newest matching events, and says what it may lack. Everything
 * runs on the thread of the caller, and blocks it.
 */
@NullMarked
package io.tidemark.common.admin.audit;

import org.jspecify.annotations.NullMarked;

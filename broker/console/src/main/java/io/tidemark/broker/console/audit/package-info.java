/**
 * The page that asks the audit trail. It turns the parameters of its URL into a question for
 * {@code common.admin.audit}, which searches as the user. It runs on the thread of its call, and keeps no state.
 */
@NullMarked
package io.tidemark.broker.console.audit;

import org.jspecify.annotations.NullMarked;

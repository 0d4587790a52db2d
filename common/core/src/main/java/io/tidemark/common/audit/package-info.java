/**
 * The events of the audit trail, their JSON, and the topic that stores them. Controllers and brokers write them, and
 * the commands and the console read them. All types are immutable, so any thread may use them.
 */
@NullMarked
package io.tidemark.common.audit;

import org.jspecify.annotations.NullMarked;

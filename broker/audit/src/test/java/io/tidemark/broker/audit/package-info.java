/** Tests of the audit trail's writers, on simulated shards with a model of the audit topic. */
@NullMarked
package io.tidemark.broker.audit;

import org.jspecify.annotations.NullMarked;

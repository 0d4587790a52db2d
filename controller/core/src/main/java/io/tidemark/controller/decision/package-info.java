/**
 * The decisions of the active controller: one small class for each kind of request. A decision is a pure function of
 * the newest image, the request and its {@link io.tidemark.controller.decision.DecisionContext}; it returns the records to
 * commit, and the response that is sent once they are committed.
 *
 * <pre>
 *   (ClusterImage, request, Surroundings) --{@link io.tidemark.controller.decision.Decision}--> {@link io.tidemark.controller.decision.ControllerResult}(records, response)
 * </pre>
 *
 * <p>Requests and responses are those of Kafka's protocol, so that clients, brokers and decisions use the same fields
 * and error codes. A refusal is in the response, with a sentence, and has no record. The records of one decision are
 * applied as a whole or not at all.
 *
 * <p><b>Long decisions</b>, such as fencing a broker that is in the ISR of three hundred thousand partitions, are
 * {@link io.tidemark.controller.decision.Sweep}s: they are taken in steps of a bounded size, each on the newest image,
 * and other commands are decided in between.
 *
 * <p>Nothing here keeps state between calls (a sweep keeps only its position), blocks, logs or reads a clock. Threads:
 * any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision;

import org.jspecify.annotations.NullMarked;

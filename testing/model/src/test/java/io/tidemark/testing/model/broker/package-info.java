/**
 * The brokers of the model. {@link io.tidemark.testing.model.broker.RunningBroker} runs the product's code, from
 * {@code ProduceApi} and {@code ReplicaHost} down to the segment files of a simulated disk.
 *
 * <p>Such a broker cannot be copied, and is too slow to take part in each of millions of transitions. But a broker has
 * far fewer states than a cluster. So {@link io.tidemark.testing.model.broker.BrokerLearner} learns them: it runs each
 * input in each state once, after repeating the inputs that first led there, and the search uses the stored reaction.
 */
@NullMarked
package io.tidemark.testing.model.broker;

import org.jspecify.annotations.NullMarked;

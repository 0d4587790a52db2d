/**
 * How a feature joins the broker. It implements {@link io.tidemark.broker.service.BrokerService}, and is created from a
 * {@link io.tidemark.broker.service.BrokerContext}. The node routes requests to its handlers and operations, passes it each
 * change of the metadata, collects its metrics, and closes it.
 *
 * <p><b>Threads.</b> The thread that runs the node creates, begins and closes a service. Each other method says where
 * it is called.
 */
@NullMarked
package io.tidemark.broker.service;

import org.jspecify.annotations.NullMarked;

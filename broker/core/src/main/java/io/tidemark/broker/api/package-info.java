/**
 * The router of client requests, and the parts that their handlers share. The handlers are in the packages below and in
 * the feature modules, one class for each key of Kafka's protocol that has logic of its own. The Javadoc of a handler
 * lists its versions and the deliberate gaps. ApiVersions is computed from the registered handlers, so nothing
 * is announced that is not served.
 *
 * <pre>
 *   net -> ApiRouter -> quotas -> access control -> ApiHandler of the key -> Responder -> net
 * </pre>
 *
 * <p><b>Threads.</b> A handler is called on the shard of the connection, in the order of its requests, and must not
 * block. It may respond on any thread.
 *
 * <p><b>Metadata.</b> A handler reads the newest {@link io.tidemark.common.metadata.image.ClusterImage} of this
 * broker once per request, so that a response is consistent.
 */
@NullMarked
package io.tidemark.broker.api;

import org.jspecify.annotations.NullMarked;

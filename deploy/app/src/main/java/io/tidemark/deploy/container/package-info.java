/**
 * What a node does only in the container image, which follows the conventions of apache/kafka, confluentinc/cp-kafka
 * and bitnami/kafka. {@code BitnamiVariables} translates the last into the first.
 * {@code ContainerSettings} turns variables and mounted files into a {@code server.properties}, {@code DataDirectory}
 * finds the volume among the {@code Mounts}, and {@code ContainerNode} joins them to the node's start. All run on the
 * thread that starts the node, so that a container needs no second JVM.
 */
@NullMarked
package io.tidemark.deploy.container;

import org.jspecify.annotations.NullMarked;

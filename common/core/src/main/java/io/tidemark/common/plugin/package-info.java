/**
 * Classes of other authors that implement interfaces of kafka-clients. The launcher appends their jars to the class
 * path, so JAAS and kafka-clients find them as {@link io.tidemark.common.plugin.Plugins} does.
 *
 * <p>Threads: any call of a plug-in may block or throw. So a plug-in is created by the thread that starts the node,
 * and event loops call it through a {@link io.tidemark.common.plugin.PluginPool}.
 */
@NullMarked
package io.tidemark.common.plugin;

import org.jspecify.annotations.NullMarked;

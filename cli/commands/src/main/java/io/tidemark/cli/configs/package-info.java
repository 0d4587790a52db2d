/**
 * {@code tidemark configs}: shows and changes the settings that a cluster keeps for topics, brokers, groups and others.
 * {@link io.tidemark.cli.configs.ConfigChange} is also used by commands that change settings among other things. Owned
 * by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.configs;

import org.jspecify.annotations.NullMarked;

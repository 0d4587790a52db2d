/**
 * The tools that have the names, options and output of Kafka's scripts, so that books, guides and other programs that
 * call {@code kafka-topics.sh} work as they are. Each tool is a picocli command without a parent, which the script of
 * its name in {@code bin} starts; larger ones have a package of their own. An option that a tool lacks has an entry in
 * its {@link io.tidemark.cli.OptionHints}. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka;

import org.jspecify.annotations.NullMarked;

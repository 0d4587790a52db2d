/**
 * What SLF4J alone cannot do: shows and changes the log levels of a running node (KIP-412), and encodes events as text or
 * JSON, as {@code config/logback.xml} says. The only package that depends on the logging backend. Thread-safe.
 */
@NullMarked
package io.tidemark.deploy.logging;

import org.jspecify.annotations.NullMarked;

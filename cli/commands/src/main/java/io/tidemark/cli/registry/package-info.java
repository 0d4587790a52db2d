/**
 * The options that tell a command where the schema registry is and how to log in, and the superclass of the commands
 * that use only the registry.
 */
@NullMarked
package io.tidemark.cli.registry;

import org.jspecify.annotations.NullMarked;

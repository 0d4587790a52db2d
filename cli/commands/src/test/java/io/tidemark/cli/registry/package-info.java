/** Tests of the registry's client. */
@NullMarked
package io.tidemark.cli.registry;

import org.jspecify.annotations.NullMarked;

/** Tests how what the nodes respond, or do not respond, becomes a value. */
@NullMarked
package io.tidemark.cli.health.read;

import org.jspecify.annotations.NullMarked;

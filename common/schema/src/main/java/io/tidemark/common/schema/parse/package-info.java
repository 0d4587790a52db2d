/**
 * The entry point for schemas of all types. It checks the limits that they share, and calls the package of the
 * schema's type.
 */
@NullMarked
package io.tidemark.common.schema.parse;

import org.jspecify.annotations.NullMarked;

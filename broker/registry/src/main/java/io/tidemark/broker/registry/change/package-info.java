/**
 * The rules of the registry. Each change is a function from an image to records and a result, and writes nothing
 * itself. They parse and compare schemas, so they run on pools.
 */
@NullMarked
package io.tidemark.broker.registry.change;

import org.jspecify.annotations.NullMarked;

/**
 * JSON Schema, drafts 4 to 2020-12. A schema and its references are translated into one document of draft 2020-12
 * that refers only to itself. The comparison and the validating library read that bundle, so neither depends on the
 * draft or has an address to fetch.
 */
@NullMarked
package io.tidemark.common.schema.json;

import org.jspecify.annotations.NullMarked;

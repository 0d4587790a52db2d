/** Tests the conversion of records to and from JSON. */
@NullMarked
package io.tidemark.cli.record;

import org.jspecify.annotations.NullMarked;

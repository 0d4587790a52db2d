/** Tests which records a deletion takes. */
@NullMarked
package io.tidemark.cli.records;

import org.jspecify.annotations.NullMarked;

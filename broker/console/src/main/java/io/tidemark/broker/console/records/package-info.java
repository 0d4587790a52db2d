/**
 * The pages that browse, search, tail, export and write records. All reads are searches, whose state is in the URL: each
 * response has the address of the next step, which htmx then loads.
 */
@NullMarked
package io.tidemark.broker.console.records;

import org.jspecify.annotations.NullMarked;

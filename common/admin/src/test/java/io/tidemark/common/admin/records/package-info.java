/** Tests the JSON of records, cursors and deletions. */
@NullMarked
package io.tidemark.common.admin.records;

import org.jspecify.annotations.NullMarked;

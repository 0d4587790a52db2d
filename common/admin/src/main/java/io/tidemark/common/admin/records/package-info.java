/**
 * Searches and deletes records, and converts them to and from JSON. A search asks all leaders for one step at a time,
 * and keeps what is covered in a cursor. {@code KeyPlacement} uses one to send a record to where its key is.
 */
@NullMarked
package io.tidemark.common.admin.records;

import org.jspecify.annotations.NullMarked;

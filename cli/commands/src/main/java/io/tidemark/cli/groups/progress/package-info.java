/**
 * The lag of many groups of any kind at once, in records and in time, for lists and for the console. It takes a few
 * requests for each hundred groups, and reads no records.
 */
@NullMarked
package io.tidemark.cli.groups.progress;

import org.jspecify.annotations.NullMarked;

/** Tests of the reserve on the disks under the log directories, and of the forecast. */
@NullMarked
package io.tidemark.replication.space;

import org.jspecify.annotations.NullMarked;

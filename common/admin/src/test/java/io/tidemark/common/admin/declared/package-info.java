/** Tests how the files of a declared state are read and written. */
@NullMarked
package io.tidemark.common.admin.declared;

import org.jspecify.annotations.NullMarked;

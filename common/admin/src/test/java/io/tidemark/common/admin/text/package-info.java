/** Tests formats and parsers. */
@NullMarked
package io.tidemark.common.admin.text;

import org.jspecify.annotations.NullMarked;

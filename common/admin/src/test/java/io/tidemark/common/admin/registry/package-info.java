/** Tests the registry's client and the comparison of schemas. */
@NullMarked
package io.tidemark.common.admin.registry;

import org.jspecify.annotations.NullMarked;

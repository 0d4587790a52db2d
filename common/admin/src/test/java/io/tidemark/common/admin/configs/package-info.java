@NullMarked
package io.tidemark.common.admin.configs;

import org.jspecify.annotations.NullMarked;

/** Tests what is shown of settings before and after a change. */
@NullMarked
package io.tidemark.cli.configs;

import org.jspecify.annotations.NullMarked;

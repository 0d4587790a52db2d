/**
 * The pages of mirrors. They show the report of {@code tidemark mirror status}. They cannot create a mirror, since the
 * console takes no address from a browser.
 */
@NullMarked
package io.tidemark.broker.console.mirrors;

import org.jspecify.annotations.NullMarked;

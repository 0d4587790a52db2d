/** Tests of the configuration that need the keys of all features, and the generator of its reference page. */
@NullMarked
package io.tidemark.broker.config;

import org.jspecify.annotations.NullMarked;

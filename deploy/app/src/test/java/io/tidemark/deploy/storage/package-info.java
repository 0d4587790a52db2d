/** Tests of {@link io.tidemark.deploy.storage}. */
@NullMarked
package io.tidemark.deploy.storage;

import org.jspecify.annotations.NullMarked;

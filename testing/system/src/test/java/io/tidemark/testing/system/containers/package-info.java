/**
 * Tests of the image and the compose file, with whatever container engine this machine has. The tests remove everything
 * that they create.
 */
@NullMarked
package io.tidemark.testing.system.containers;

import org.jspecify.annotations.NullMarked;

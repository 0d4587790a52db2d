/** Tests of the active controller, and the fixtures that other tests use to run one. */
@NullMarked
package io.tidemark.controller.active;

import org.jspecify.annotations.NullMarked;

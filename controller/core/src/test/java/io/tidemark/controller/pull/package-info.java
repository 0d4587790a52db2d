/** Tests of the service for committed metadata, and a model of the committed log that other tests use as well. */
@NullMarked
package io.tidemark.controller.pull;

import org.jspecify.annotations.NullMarked;

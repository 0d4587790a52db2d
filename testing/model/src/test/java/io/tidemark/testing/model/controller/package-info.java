/**
 * The active controller of the model. It takes each decision with the product's code, on the product's image, and
 * commits it at once: the quorum is an assumption.
 */
@NullMarked
package io.tidemark.testing.model.controller;

import org.jspecify.annotations.NullMarked;

/**
 * Runs the fuzz targets: {@code scripts/fuzz} with Jazzer, and every build with their valid inputs and the findings.
 * {@link io.tidemark.testing.fuzz.FuzzTargets} lists them. Each target is in the package of its parser, and gets one
 * input at a time.
 */
@NullMarked
package io.tidemark.testing.fuzz;

import org.jspecify.annotations.NullMarked;

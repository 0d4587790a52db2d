/** Tests the measurements with simulated clocks and clients. */
@NullMarked
package io.tidemark.cli.perf;

import org.jspecify.annotations.NullMarked;

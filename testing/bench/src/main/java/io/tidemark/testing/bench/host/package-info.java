/** What benchmarks ask of the operating system, so that other work does not disturb a measurement. */
@NullMarked
package io.tidemark.testing.bench.host;

import org.jspecify.annotations.NullMarked;

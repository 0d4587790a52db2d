/** Where nodes run, and what benchmarks ask of the operating system so that other work does not disturb them. */
@NullMarked
package io.tidemark.testing.bench.host;

import org.jspecify.annotations.NullMarked;

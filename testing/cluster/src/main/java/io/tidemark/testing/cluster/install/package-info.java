/**
 * Installs clients that are not written in Java, from Debian, npm and conda-forge, into a folder of the build. The
 * system stays unchanged. Tests, benchmarks and fault runs share the folder.
 */
@NullMarked
package io.tidemark.testing.cluster.install;

import org.jspecify.annotations.NullMarked;

/** Tests of the JUnit extension for applications. */
@NullMarked
package io.tidemark.testing.system.junit;

import org.jspecify.annotations.NullMarked;

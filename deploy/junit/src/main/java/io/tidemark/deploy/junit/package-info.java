/**
 * A JUnit extension for the tests of applications: {@link io.tidemark.deploy.junit.TidemarkExtension} runs nodes as
 * processes of a distribution. This package is on the application's class path, so it uses only Java 17 and what the
 * APIs of JUnit 5 and 6 have in common. Every call blocks the test's thread until it has taken effect.
 */
@NullMarked
package io.tidemark.deploy.junit;

import org.jspecify.annotations.NullMarked;

/**
 * Tests of third-party clients against a cluster of the distribution. Each client is a process of its own, started and
 * ended by the test's thread. The programs are in {@code src/test/clients}; apt-get, npm or Maven installs their
 * dependencies below {@code target/clients}.
 */
@NullMarked
package io.tidemark.testing.system.clients;

import org.jspecify.annotations.NullMarked;

/**
 * Tests the checker with made-up histories: for each rule one that it must flag, and similar ones that it must not.
 */
@NullMarked
package io.tidemark.cli.verify.check;

import org.jspecify.annotations.NullMarked;

/** Tests of export, diff and apply with nodes in the test's process, and of the JSON Schema of their files. */
@NullMarked
package io.tidemark.deploy.declared;

import org.jspecify.annotations.NullMarked;

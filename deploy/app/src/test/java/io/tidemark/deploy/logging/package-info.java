/** Tests of the access to the logging backend. */
@NullMarked
package io.tidemark.deploy.logging;

import org.jspecify.annotations.NullMarked;

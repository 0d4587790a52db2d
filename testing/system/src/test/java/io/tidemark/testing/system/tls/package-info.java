/** Tests clusters that speak TLS, and says how clients connect to them. */
@NullMarked
package io.tidemark.testing.system.tls;

import org.jspecify.annotations.NullMarked;

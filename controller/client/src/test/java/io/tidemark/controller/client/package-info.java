/** Tests of a broker's controller client, with simulated controllers. */
@NullMarked
package io.tidemark.controller.client;

import org.jspecify.annotations.NullMarked;

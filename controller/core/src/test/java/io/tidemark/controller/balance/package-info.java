/** Tests of the automatic balance, on images that real decisions change. */
@NullMarked
package io.tidemark.controller.balance;

import org.jspecify.annotations.NullMarked;

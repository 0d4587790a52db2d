/** Tests of how a controller handles forwarded requests. */
@NullMarked
package io.tidemark.controller.service;

import org.jspecify.annotations.NullMarked;

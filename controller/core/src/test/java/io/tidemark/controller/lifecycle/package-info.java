/** Tests of registration and fencing, with broker processes that register, send heartbeats, hang and die. */
@NullMarked
package io.tidemark.controller.lifecycle;

import org.jspecify.annotations.NullMarked;

/** Tests the status of mirrors, with scripted brokers. */
@NullMarked
package io.tidemark.common.admin.mirror;

import org.jspecify.annotations.NullMarked;

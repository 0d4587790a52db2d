/** Tests connections, their failures and positions in logs. */
@NullMarked
package io.tidemark.common.admin.cluster;

import org.jspecify.annotations.NullMarked;

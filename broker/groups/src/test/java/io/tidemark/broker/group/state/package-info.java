/** Tests of the group state and its log format; other packages' tests replay records with {@code GroupReplay}. */
@NullMarked
package io.tidemark.broker.group.state;

import org.jspecify.annotations.NullMarked;

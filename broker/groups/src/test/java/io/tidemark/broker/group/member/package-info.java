/** What the tests of groups have in common. */
@NullMarked
package io.tidemark.broker.group.member;

import org.jspecify.annotations.NullMarked;

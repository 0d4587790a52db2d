/**
 * The pages of the schema registry. They only read, and do so through the REST API of this node, which checks the rights
 * of the user.
 */
@NullMarked
package io.tidemark.broker.console.schemas;

import org.jspecify.annotations.NullMarked;
